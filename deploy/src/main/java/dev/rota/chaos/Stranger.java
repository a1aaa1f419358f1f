package dev.rota.chaos;

import dev.rota.demo.Until;
import dev.rota.demo.ejabberd.Node;
import dev.rota.demo.ejabberd.Nodes;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** An extra node that is not in Rota's configuration of the cluster. */
final class Stranger {
    private static final Duration WITHIN = Duration.ofSeconds(30);

    private final Nodes nodes;
    private final String version;
    private Optional<Node> node = Optional.empty();

    Stranger(Nodes nodes, String version) {
        this.nodes = nodes;
        this.version = version;
    }

    /** Joins the node to the cluster. */
    void bringIn(Node through) throws IOException, InterruptedException {
        if (node.isEmpty()) {
            node = Optional.of(nodes.stranger(version));
        }
        Node own = node.get();
        ChaosStage.wipe(own);
        nodes.control(own, "start").orThrow("starting " + own.name());
        nodes.awaitAnswer(own);
        nodes.control(own, "join_cluster", through.member()).orThrow("joining " + own.name());
    }

    /** Removes the node from the cluster through a member. */
    void leave(Node member) throws IOException, InterruptedException {
        Node own = node.orElseThrow();
        nodes.control(member, "leave_cluster", own.member()).orThrow("removing " + own.name());
        Until.holds(own.name() + " has gone", WITHIN, () -> !Nodes.runs(own));
    }

    void end() {
        node.ifPresent(Nodes::kill);
    }
}

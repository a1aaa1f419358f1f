package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reports what would keep the coordinators from surviving the loss of their leader. */
public record FailoverDoctor(CoordinatorMembers members, AgentRegistry agents) {

    /** Renews what is known of the other coordinators, whose files may have been reloaded since the last poll. */
    public CompletableFuture<Void> askCoordinators() {
        return members.poll();
    }

    /** One finding for the agents of a cluster that reach only the leader. While no other voter is connected, that is the problem instead. */
    public Optional<Finding> agents(Inventory.Cluster cluster) {
        List<String> stranded = cluster.nodeNames().stream()
                .filter(node -> agents.node(node).connected()
                        && !agents.node(node).othersUnreachable().isEmpty())
                .toList();
        if (stranded.isEmpty()
                || members.voters().stream().filter(Journal.Member::connected).count() < 2) {
            return Optional.empty();
        }
        String first = stranded.get(0);
        String subject = stranded.size() == 1
                ? "the agent of " + first + " reaches"
                : "the agents of " + String.join(", ", stranded) + " reach";
        return Optional.of(
                finding(
                        cluster.name(),
                        subject + " no coordinator but " + members.own() + ", and would be cut off by its loss; "
                                + first + " has tried " + agents.node(first).othersUnreachable(),
                        "open the way to another coordinator, or add an address that leads to one to 'coordinators' in the agent's file"));
    }

    public Optional<Finding> voters() {
        return members.voters().size() == 2
                ? Optional.of(finding(
                        "",
                        "two coordinators tolerate no failure: the loss of either stops both",
                        "add a third with 'rota tokens create --coordinator NAME', or remove one"))
                : Optional.empty();
    }

    private static Finding finding(String cluster, String sentence, String advice) {
        return new Finding(cluster, DiagnosticCode.COORDINATOR, sentence, advice);
    }
}

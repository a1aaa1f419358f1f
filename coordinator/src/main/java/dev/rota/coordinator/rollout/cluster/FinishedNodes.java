package dev.rota.coordinator.rollout.cluster;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Safety rule 28: a node can stop, or get another release, after it has passed its health gate. */
public final class FinishedNodes {
    private FinishedNodes() {}

    /** Whether the node should serve the hop's target: it has had its turn, or needs none and served at the start. */
    public static boolean includes(RolloutState s, String node) {
        return s.facts().serving(node)
                && (s.facts().upgraded().contains(node)
                        || (s.versionBefore(node).equals(s.hop().to())
                                && !s.passedOver(node)
                                && !s.monitoring().known(node, HoldCode.NODE_UNHEALTHY)
                                && !s.hasAhead(node, Phase.VERIFY)));
    }

    /** The finished nodes that answer without reporting the target. They never delay the rollback of a turn. */
    public static List<GateProblem> wrongVersions(RolloutState s, Map<String, NodeObservation> view) {
        Version target = s.hop().to();
        return s.nodes().keySet().stream()
                .flatMap(node -> Stream.ofNullable(view.get(node)))
                .filter(o -> o.answers() && !o.version().equals(Optional.of(target)))
                .filter(o -> s.rollbacks().isEmpty() && includes(s, o.node()))
                .map(o -> new GateProblem(
                        HoldCode.VERSION_WRONG,
                        o.node()
                                + o.version()
                                        .map(v -> " no longer runs " + target + ", but " + v)
                                        .orElse(" reports no version"),
                        o.node()))
                .toList();
    }
}

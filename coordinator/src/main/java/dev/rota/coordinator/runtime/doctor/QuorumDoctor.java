package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports a quorum that is lost, or one failure away from it. */
final class QuorumDoctor {
    private QuorumDoctor() {}

    /** A node that is not proven to be stopped may still serve, so it puts the quorum at risk but does not prove its loss. */
    static Optional<Doctor.Finding> finding(Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        List<String> missing = cluster.nodeNames().stream()
                .filter(n -> Optional.ofNullable(view.get(n))
                        .filter(NodeObservation::healthy)
                        .isEmpty())
                .toList();
        int total = cluster.nodes().size();
        int majority = total / 2 + 1;
        int serving = total - missing.size();
        if (missing.isEmpty() || serving > majority) {
            return Optional.empty();
        }
        List<String> stopped = missing.stream()
                .filter(n -> NodeStatus.of(n, view) == NodeStatus.STOPPED)
                .toList();
        boolean lost = total - stopped.size() < majority;
        return Optional.of(new Doctor.Finding(
                "",
                cluster.name(),
                "",
                (lost ? DiagnosticCode.QUORUM_LOST : DiagnosticCode.QUORUM_AT_RISK).name(),
                (lost
                                ? "the quorum is lost"
                                : serving == majority ? "one more failure breaks the quorum" : "the quorum may be lost")
                        + ": " + serving + " of " + total + " nodes are known to serve, and it needs " + majority,
                Optional.empty(),
                "",
                false,
                stopped.isEmpty()
                        ? "check " + String.join(", ", missing) + ", whose state is unknown"
                        : "bring back " + String.join(", ", missing)));
    }
}

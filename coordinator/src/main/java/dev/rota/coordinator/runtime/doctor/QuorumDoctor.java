package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports a quorum that is lost, or one failure away from it. */
final class QuorumDoctor {
    private QuorumDoctor() {}

    /** One finding for each group in danger. A node whose group is unknown counts in every group that it may belong to. */
    static List<Finding> findings(Inventory.Cluster cluster, Recipe recipe, Map<String, NodeObservation> view) {
        Topology topology = new Topology(cluster, recipe, view, List.of());
        return topology.groups(RolloutOptions.DEFAULT).stream()
                .filter(NodeGroup::keepsQuorum)
                .map(NodeGroup::id)
                .flatMap(id -> finding(
                        cluster,
                        id,
                        cluster.nodeNames().stream()
                                .filter(n -> topology.of(n).mayBe(id))
                                .toList(),
                        view)
                        .stream())
                .toList();
    }

    /** A node that is not proven to be stopped may still serve, so it puts the quorum at risk but does not prove its loss. */
    private static Optional<Finding> finding(
            Inventory.Cluster cluster, GroupId group, List<String> nodes, Map<String, NodeObservation> view) {
        List<String> missing = nodes.stream()
                .filter(n -> Optional.ofNullable(view.get(n))
                        .filter(NodeObservation::healthy)
                        .isEmpty())
                .toList();
        int total = nodes.size();
        int majority = total / 2 + 1;
        int serving = total - missing.size();
        if (missing.isEmpty() || serving > majority) {
            return Optional.empty();
        }
        List<String> stopped = missing.stream()
                .filter(n -> NodeStatus.of(n, view) == NodeStatus.STOPPED)
                .toList();
        boolean lost = total - stopped.size() < majority;
        return Optional.of(new Finding(
                cluster.name(),
                (lost ? DiagnosticCode.QUORUM_LOST : DiagnosticCode.QUORUM_AT_RISK),
                (lost
                                ? "the quorum is lost"
                                : serving == majority ? "one more failure breaks the quorum" : "the quorum may be lost")
                        + group.where() + ": " + serving + " of " + total + " nodes are known to serve, and it needs "
                        + majority,
                stopped.isEmpty()
                        ? "check " + String.join(", ", missing) + ", whose state is unknown"
                        : "bring back " + String.join(", ", missing)));
    }
}

package dev.rota.coordinator.plan.rollback;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.layout.BatchLayout;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cluster as an aborted full stop has left it: some nodes are outside, and the others hold the data.
 *
 * @param detached nodes that have left and not joined again
 */
record ShrunkCluster(List<String> detached) {
    /**
     * Recognises that state. The remaining members must run and list exactly each other, unless there is only one, which may be stopped.
     *
     * @param departed nodes that started to leave the cluster and were not verified to have rejoined
     */
    static Optional<ShrunkCluster> of(PlanInputs in, Set<String> departed) {
        List<String> names = in.cluster().nodeNames();
        if (!BatchLayout.joins(in.recipe()) || !in.observations().keySet().containsAll(names)) {
            return Optional.empty();
        }
        List<NodeObservation> all = names.stream()
                .map(n -> Objects.requireNonNull(in.observations().get(n)))
                .toList();
        Set<String> listed = all.stream()
                .filter(o -> !departed.contains(o.node()))
                .flatMap(o -> o.members().orElse(List.of()).stream())
                .collect(Collectors.toSet());
        List<String> detached = all.stream()
                .filter(o -> departed.contains(o.node()) && !listed.contains(o.member()))
                .filter(ShrunkCluster::alone)
                .map(NodeObservation::node)
                .toList();
        List<NodeObservation> remaining =
                all.stream().filter(o -> !detached.contains(o.node())).toList();
        Set<String> members = remaining.stream().map(NodeObservation::member).collect(Collectors.toSet());
        boolean agree = remaining.stream()
                .allMatch(o -> o.version().isPresent()
                        ? o.members().map(m -> members.equals(Set.copyOf(m))).orElse(false)
                        : remaining.size() == 1);
        return agree && !remaining.isEmpty() ? Optional.of(new ShrunkCluster(detached)) : Optional.empty();
    }

    private static boolean alone(NodeObservation o) {
        return o.members().orElse(List.of()).stream().allMatch(o.member()::equals);
    }
}

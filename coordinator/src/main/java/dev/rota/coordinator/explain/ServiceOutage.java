package dev.rota.coordinator.explain;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.rollout.cluster.QuorumRules;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides whether the service is down although the rollout should keep it up. A node that does not answer proves nothing. */
public final class ServiceOutage {
    private ServiceOutage() {}

    public static boolean unexpected(RolloutState s) {
        return s.hop().mode() == Mode.SOFT
                && s.plan().operation().operatesProduct()
                && !s.plan().operation().onlyCompensates()
                && !(s.status() instanceof RolloutStatus.WaitingForCalendar)
                && !s.untouched();
    }

    /** Whether these observations, which may be old, call for fresh ones. */
    public static boolean suspected(RolloutState s, Map<String, NodeObservation> view) {
        long down = view.values().stream().filter(o -> !o.healthy()).count();
        return cause(s, view).isPresent() || (down > 1 && s.plan().safeguards().quorum());
    }

    public static Optional<String> cause(RolloutState s, Map<String, NodeObservation> view) {
        ProbeLog probe = s.monitoring().probe();
        if (probe.down() && !probe.excused()) {
            return Optional.of("the outside probe fails: " + probe.said());
        }
        // A group of one node is down during its turn, as its plan says.
        return s.plan().groups().stream()
                .filter(group -> group.nodes().size() > 1)
                .flatMap(group -> cause(s, group, view).stream())
                .findFirst();
    }

    private static Optional<String> cause(RolloutState s, NodeGroup group, Map<String, NodeObservation> view) {
        List<NodeObservation> down = view.values().stream()
                .filter(o -> group.has(o.node()) && !o.healthy())
                .toList();
        // The node in its turn is expected to be down, so another one's reason says more.
        String reason = down.stream()
                .filter(o -> s.facts().serving(o.node()))
                .flatMap(o -> o.unhealthyReason().lines().map(line -> " (" + o.node() + ": " + line + ")"))
                .findFirst()
                .orElse("");
        if (down.size() == group.nodes().size() + group.absent()) {
            return Optional.of("no node serves" + group.id().where() + reason);
        }
        List<String> names = down.stream().map(NodeObservation::node).toList();
        return Optional.of(group)
                .filter(NodeGroup::keepsQuorum)
                .flatMap(g -> QuorumRules.observed(s, g, view))
                .filter(q ->
                        q.size() - names.stream().filter(q.voting()::contains).count() < q.majority())
                .map(q -> "the quorum is lost" + group.id().where() + " without " + NameLists.text(names) + reason);
    }
}

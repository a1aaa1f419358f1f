package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Availability;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Warnings about nodes that do not serve when a plan is made. */
public final class AvailabilityWarnings {
    private static final int MAX_OBJECTIONS = 5;

    private AvailabilityWarnings() {}

    /** The warnings for a plan that works on these nodes. */
    public static List<String> of(PlanInputs in, List<Inventory.Node> nodes, boolean upgrade) {
        List<String> warnings = new ArrayList<>();
        String omitted = Availability.NEED_PRODUCT.stream()
                .filter(phase ->
                        in.recipe().phases().containsKey(phase) && !in.recipe().worksWhileStopped(phase))
                .map(Phase::label)
                .collect(Collectors.joining(", "));
        Set<String> masters = NodeStatus.masters(in.observations());
        for (Inventory.Node n : nodes) {
            NodeObservation seen = in.observations().get(n.name());
            if (seen == null || seen.healthy()) {
                continue;
            }
            if (masters.contains(n.name())) {
                warnings.add(n.name() + " is the master and fails its health check. Until its turn it counts against"
                        + " --max-unavailable: repair it first, or raise that limit for a soft rollout");
            } else if (in.status(n.name()) == NodeStatus.STOPPED) {
                warnings.add(n.name() + " is stopped at " + in.version(n) + " and will be started"
                        + (omitted.isEmpty() ? "" : "; its turn omits " + omitted));
            } else if (!seen.answers()) {
                warnings.add(status(in, n.name()) + ", so its turn omits nothing; " + in.version(n) + " is installed");
            }
        }
        in.absent().forEach(n -> warnings.add(status(in, n) + "; it is excluded, and counts as out of service"));
        if (upgrade && !in.absent().isEmpty()) {
            warnings.add("keep " + NameLists.text(in.absent())
                    + " stopped until upgraded too, unless the old release may run beside the new one");
        }
        Topology topology = in.topology();
        topology.groups(RolloutOptions.DEFAULT).stream()
                .filter(g -> g.checks().quorum())
                .flatMap(g -> topology.quorum(g).filter(q -> q.unobserved().size() > g.absent()).stream())
                .forEach(q -> warnings.add("members that are not in the inventory count as down and stay unchanged: "
                        + NameLists.text(q.unobserved())));
        return warnings;
    }

    /** The objections of {@code ok_to_stop} on nodes that take a turn. */
    public static List<String> objections(PlanInputs in, Collection<String> nodes) {
        return nodes.stream()
                .flatMap(n -> Optional.ofNullable(in.observations().get(n)).stream())
                .filter(o -> o.healthy() && !o.stopObjection().orElse("").isEmpty())
                .limit(MAX_OBJECTIONS)
                .map(o -> o.node() + " is not ok to stop now, and its turn waits until it is: "
                        + o.stopObjection().orElseThrow())
                .toList();
    }

    private static String status(PlanInputs in, String node) {
        return in.status(node) == NodeStatus.STOPPED
                ? node + " is stopped"
                : "the status of " + node + " is unknown ("
                        + NodeStatus.mayServe(node, in.observations()).orElse("its agent does not answer") + ")";
    }
}

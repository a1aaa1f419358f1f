package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.ComposeProject;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Safety rule 27: keeps the rollouts of clusters that share a host from overlapping. */
public final class HostExclusion {
    private HostExclusion() {}

    /** Describes another cluster's rollout that has begun to change a cluster with which this plan shares a host. */
    public static Optional<String> conflict(CoordinatorState s, Inventory inventory, Plan plan) {
        return conflict(
                s,
                inventory,
                plan.cluster(),
                plan.members().stream().map(Plan.Member::node).toList(),
                r -> r.status().waitsSince().isPresent()
                        && (otherProject(plan, r.plan())
                                || (onlyBacksUp(plan) && ClusterQueue.onlyWaits(r))
                                || (onlyStarts(plan)
                                        && r.plan().patch().isEmpty()
                                        && r.facts().outOfService().isEmpty())));
    }

    /** Compose projects are independent, so one that waits for an operator does not block the others. */
    private static boolean otherProject(Plan plan, Plan waiting) {
        return ComposeProject.only(plan).isPresent()
                && ComposeProject.only(waiting).isPresent()
                && !ComposeProject.only(plan).equals(ComposeProject.only(waiting));
    }

    private static boolean onlyBacksUp(Plan plan) {
        return plan.operation().kind() == OperationKind.BACKUP
                && plan.operation().keepsNodesInService();
    }

    /** A restart of stopped nodes takes nothing out of service, so it may run while a neighbour waits between turns. */
    private static boolean onlyStarts(Plan plan) {
        return (plan.operation() instanceof Operation.Restart
                        || plan.reconfiguration().isPresent())
                && plan.members().stream()
                        .map(Plan.Member::node)
                        .filter(plan.options().selection()::includes)
                        .allMatch(node -> PlanBasis.takenForStopped(plan, node));
    }

    /** Describes a rollout that blocks every plan for these nodes of a cluster. */
    public static Optional<String> conflict(CoordinatorState s, Inventory inventory, String own, List<String> nodes) {
        return conflict(
                s,
                inventory,
                own,
                nodes,
                r -> r.status().waitsSince().isPresent()
                        && ComposeProject.only(r.plan()).isPresent());
    }

    /** Describes a rollout on the hosts of these nodes that has begun to change them, and is not {@code harmless}. */
    public static Optional<String> conflict(
            CoordinatorState s, Inventory inventory, String own, List<String> nodes, Predicate<RolloutState> harmless) {
        Map<String, List<String>> beside = inventory.neighbours();
        return nodes.stream()
                .flatMap(node -> beside.getOrDefault(node, List.of()).stream())
                .flatMap(node -> inventory.clusterOf(node).stream())
                .map(Inventory.Cluster::name)
                .filter(cluster -> !cluster.equals(own))
                .distinct()
                .flatMap(cluster -> ClusterQueue.of(s, cluster).stream())
                .filter(r -> !FirstChange.ahead(r) && !harmless.test(r))
                .findFirst()
                .map(r -> describe(r, own));
    }

    /** Describes another cluster's patch that is taking this cluster's nodes out of service. */
    public static Optional<String> patching(CoordinatorState s, String cluster) {

        return s.rollouts().values().stream()
                .filter(r -> !r.status().ended()
                        && !r.plan().cluster().equals(cluster)
                        && r.plan().clusters().contains(cluster)
                        && !FirstChange.ahead(r))
                .findFirst()
                .map(r -> describe(r, cluster));
    }

    private static String describe(RolloutState r, String cluster) {
        boolean endsByItself = r.status().waitsSince().isEmpty();
        return "rollout " + r.id() + " is " + r.status().label() + " on hosts that cluster " + cluster + " shares with "
                + r.plan().cluster() + "; see 'rota why " + r.id() + "'"
                + (endsByItself ? "" : ", or end it with 'rota rollouts abort " + r.id() + "'");
    }
}

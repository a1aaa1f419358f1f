package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanBasis;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Refuses a new rollout because of side effects left by finished rollouts. */
public final class PendingCompensations {

    private PendingCompensations() {}

    /**
     * Why the plan cannot start now. Nodes left out of service count against a soft upgrade's unavailability limit, so they must be
     * recovered first. A full stop restarts and verifies all nodes anyway. A rollback does so for its nodes, if no more are out than the
     * limit allows.
     */
    public static Optional<String> refusal(CoordinatorState s, Plan plan) {
        List<Compensation> out = s.clusterFacts().leftOver(plan.cluster()).stream()
                .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                .filter(c -> plan.members().stream().anyMatch(m -> m.node().equals(c.node())))
                .toList();
        // A return to the last good files may omit the join, and would then start a node outside the cluster.
        boolean staysOutside = plan.reconfiguration().isPresent()
                && out.stream().anyMatch(c -> c.phase() == Phase.LEAVE)
                && plan.first(plan.hops().get(0), Phase.JOIN).isEmpty();
        boolean takesNoneOut =
                plan.operation().onlyCompensates() || plan.operation().keepsNodesInService();
        if (out.isEmpty() || takesNoneOut || (plan.mode() != Mode.SOFT && !staysOutside) || restarts(plan, out)) {
            return Optional.empty();
        }
        String what = out.stream().map(Compensation::sentence).collect(Collectors.joining("; "));
        return Optional.of("an earlier rollout of " + plan.cluster() + " has leftovers: " + what + "; 'rota doctor "
                + plan.cluster() + "' lists them, and --fix undoes those it can");
    }

    /** A rollback or a return to the last good files recovers such nodes; any other plan does so only for members that are stopped, which take its first turns. */
    private static boolean restarts(Plan plan, List<Compensation> out) {
        List<String> nodes = out.stream().map(Compensation::node).distinct().toList();
        if (plan.rejoins()) {
            return plan.hops().get(0).detached().containsAll(nodes);
        }
        boolean stoppedMembers = out.stream()
                .allMatch(c -> c.phase() != Phase.LEAVE && plan.basis().containsKey(PlanBasis.stopped(c.node())));
        boolean recoveredFirst = plan.returnsToLastGood()
                && out.stream().allMatch(c -> c.phase() != Phase.LEAVE)
                && plan.turns().order().stream().limit(nodes.size()).allMatch(p -> nodes.contains(p.node()));
        return (plan.rollbackOf().isPresent()
                        ? nodes.size() <= plan.maxUnavailable()
                        : stoppedMembers || recoveredFirst)
                && nodes.stream()
                        .allMatch(n -> plan.batches().stream()
                                .flatMap(b -> b.lane(n).stream())
                                .flatMap(l -> l.steps().stream())
                                .anyMatch(step -> step.phase() == Phase.START));
    }
}

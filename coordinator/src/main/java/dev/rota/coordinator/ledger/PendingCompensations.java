package dev.rota.coordinator.ledger;

import dev.rota.contract.Phase;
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
     * Why the plan cannot be carried out now. Nodes that clients may not reach count against what a soft upgrade may take out of service,
     * so they come back first; a full stop stops and proves all of them anyway, and a way back does so with those it takes back, as long as
     * no more of them are out than may be.
     */
    public static Optional<String> refusal(CoordinatorState s, Plan plan) {
        List<Compensation> out = s.clusterFacts().leftOver(plan.cluster()).stream()
                .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                .filter(c -> plan.members().stream().anyMatch(m -> m.node().equals(c.node())))
                .toList();
        boolean takesNoneOut =
                plan.operation().onlyCompensates() || plan.operation().keepsNodesInService();
        if (out.isEmpty() || takesNoneOut || plan.mode() != Mode.SOFT || restarts(plan, out)) {
            return Optional.empty();
        }
        String what = out.stream().map(Compensation::sentence).collect(Collectors.joining("; "));
        return Optional.of("an earlier rollout of " + plan.cluster() + " has leftovers: " + what + "; 'rota doctor "
                + plan.cluster() + "' lists them, and --fix undoes those it can");
    }

    /** A rollback recovers such nodes; any other plan does so only for members that are stopped, which take its first turns. */
    private static boolean restarts(Plan plan, List<Compensation> out) {
        List<String> nodes = out.stream().map(Compensation::node).distinct().toList();
        boolean stoppedMembers = out.stream()
                .allMatch(c -> c.phase() != Phase.LEAVE && plan.basis().containsKey(PlanBasis.stopped(c.node())));
        return (plan.rollbackOf().isPresent() ? nodes.size() <= plan.maxUnavailable() : stoppedMembers)
                && nodes.stream()
                        .allMatch(n -> plan.batches().stream()
                                .flatMap(b -> b.lane(n).stream())
                                .flatMap(l -> l.steps().stream())
                                .anyMatch(step -> step.phase() == Phase.START));
    }
}

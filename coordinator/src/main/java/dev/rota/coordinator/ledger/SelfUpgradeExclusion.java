package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Optional;

/** Keeps a self-upgrade apart from all other work, because it restarts the programs that do that work. */
public final class SelfUpgradeExclusion {
    private SelfUpgradeExclusion() {}

    /** The unfinished self-upgrade, if there is one. */
    public static Optional<RolloutState> active(CoordinatorState s) {
        return s.active(Operation.SelfUpgrade.CLUSTER)
                .filter(r -> r.plan().operation().spansAllClusters());
    }

    /** Why a plan cannot start now, if it or an unfinished rollout is a self-upgrade. */
    public static Optional<String> conflict(CoordinatorState s, Plan plan) {
        if (!plan.operation().spansAllClusters()) {
            return active(s).map(r -> "Rota is upgrading itself: " + unfinished(r));
        }
        return s.inOrder().stream()
                .filter(r -> !r.status().ended())
                .findFirst()
                .map(SelfUpgradeExclusion::unfinished)
                .or(() -> s.runs().unfinished().stream()
                        .findFirst()
                        .map(run -> "the script run " + run.id() + " has not ended; see 'rota why " + run.id() + "'"))
                .map(why -> "Rota cannot upgrade itself now: " + why);
    }

    private static String unfinished(RolloutState r) {
        return "rollout " + r.id() + " is " + r.status().label()
                + "; let it finish, or end it with 'rota rollouts abort " + r.id() + "'";
    }
}

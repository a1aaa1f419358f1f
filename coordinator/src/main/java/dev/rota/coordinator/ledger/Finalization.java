package dev.rota.coordinator.ledger;

import dev.rota.contract.OperationKind;
import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.cluster.FinalizeRules;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Optional;

/** How far the finalize phase of an upgrade is. */
public enum Finalization {
    /** There is nothing to finalize, or a later upgrade or rollback has superseded it. */
    NONE,
    /** The rollout is in progress and will finalize. */
    PLANNED,
    /** It is left to {@code rota rollouts finalize}. */
    PENDING,
    /** It has run, in this rollout or a later one. */
    DONE;

    /** Of the hop that a rollout has reached. */
    public static Finalization of(CoordinatorState s, RolloutState r) {
        OperationKind kind = r.plan().operation().kind();
        if (!r.plan().safeguards().finalizes()
                || r.hop().downgrade()
                || (kind != OperationKind.UPGRADE && kind != OperationKind.FINALIZE)) {
            return NONE;
        }
        if (FinalizeRules.done(r)) {
            return DONE;
        }
        if (!r.status().ended()) {
            return r.plan().first(r.hop(), Phase.FINALIZE).isPresent() && !FinalizeRules.withheld(r)
                    ? PLANNED
                    : PENDING;
        }
        boolean reached = r.status() instanceof RolloutStatus.Succeeded
                || r.plan().members().stream()
                        .map(Plan.Member::node)
                        .allMatch(n -> r.facts().upgraded().contains(n)
                                || r.versionBefore(n).equals(r.hop().to()));
        return reached ? afterwards(s, r) : NONE;
    }

    private static Finalization afterwards(CoordinatorState s, RolloutState r) {
        List<RolloutState> later = s.inOrder().stream()
                .dropWhile(other -> !other.id().equals(r.id()))
                .skip(1)
                .filter(other -> other.plan().cluster().equals(r.plan().cluster()))
                .toList();
        for (RolloutState other : later) {
            boolean sameTarget = other.hop().to().equals(r.hop().to());
            if (sameTarget && FinalizeRules.done(other)) {
                return DONE;
            }
            if (!sameTarget && !other.plan().operation().keepsReleaseAndData() && !other.untouched()) {
                return NONE;
            }
        }
        return PENDING;
    }

    /** The newest ended upgrade of a cluster that awaits finalization. */
    public static Optional<RolloutState> pending(CoordinatorState s, String cluster) {
        return s.inOrder().stream()
                .filter(r -> r.plan().cluster().equals(cluster) && r.status().ended())
                .filter(r -> r.plan().operation() instanceof Operation.Upgrade && of(s, r) == PENDING)
                .reduce((earlier, later) -> later);
    }
}

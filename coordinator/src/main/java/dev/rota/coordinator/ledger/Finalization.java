package dev.rota.coordinator.ledger;

import dev.rota.contract.OperationKind;
import dev.rota.contract.Phase;
import dev.rota.coordinator.rollout.cluster.FinalizeRules;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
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
                || (kind != OperationKind.UPGRADE
                        && kind != OperationKind.FINALIZE
                        && !(kind == OperationKind.ROLLBACK && r.status().ended()))) {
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
        return DataRecords.of(s, r.plan().cluster())
                .finalization()
                .filter(f -> f.version().equals(r.hop().to())
                        && (f.rollout().equals(r.id())
                                || r.status() instanceof RolloutStatus.Succeeded
                                || kind == OperationKind.FINALIZE))
                .map(f -> f.done() ? DONE : PENDING)
                .orElse(NONE);
    }

    /** The ended rollout of a cluster whose release awaits finalization. */
    public static Optional<RolloutState> pending(CoordinatorState s, String cluster) {
        return DataRecords.of(s, cluster).pendingFinalize().flatMap(f -> s.rollout(f.rollout()));
    }
}

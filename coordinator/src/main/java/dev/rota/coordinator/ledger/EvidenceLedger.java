package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Wraps the state machine: records the evidence of each transition in the same entry, and gives the engine the ban that follows. */
public record EvidenceLedger(
        BiFunction<CoordinatorState, Entry, Outcome> ledger,
        BiFunction<CoordinatorState, RolloutState, Optional<NodeRollback.Ban>> bans) {
    public Outcome apply(CoordinatorState state, Entry entry) {
        if (!(entry instanceof Entry.RolloutChanged change)
                || state.rollout(change.rolloutId()).isEmpty()) {
            return ledger.apply(state, entry);
        }
        RolloutState before = state.rollout(change.rolloutId()).orElseThrow();
        Outcome outcome = ledger.apply(withBan(state, before), entry);
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return outcome;
        }
        var history = accepted.state().rollout(before.id()).orElseThrow().history();
        if (history.size() <= before.history().size()) {
            return outcome;
        }
        List<HopFailure> failures = new FailureEvidence(
                        state,
                        before,
                        change.event(),
                        history.get(before.history().size()))
                .updated();
        // The failure policy acts in the same transition, so that is decided again.
        return failures.equals(state.registry().hopFailures())
                ? outcome
                : ledger.apply(withBan(state.with(state.registry().withHopFailures(failures)), before), entry);
    }

    /** The rollout as its next transition will see it. The stored ban is that of the last one. */
    public static RolloutState preview(RolloutState r, Optional<NodeRollback.Ban> ban) {
        return r.withRollbackBan(ban);
    }

    private CoordinatorState withBan(CoordinatorState state, RolloutState r) {
        Optional<NodeRollback.Ban> ban = bans.apply(state, r);
        return ban.equals(r.rollbackBan())
                ? state
                : state.withRollouts(
                        ImmutableSorted.with(state.rollouts(), r.id(), r.withRollbackBan(ban)), state.rolloutOrder());
    }
}

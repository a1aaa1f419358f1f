package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Makes a state that may be outdated safe to serve. Nothing starts until an operator releases the global hold, and each
 * running rollout must also be resumed. A turn in progress continues only if the agents' histories match the rollout.
 */
final class RecoveryHold {
    private RecoveryHold() {}

    static JournalState apply(JournalState before, String by, String cause, Instant time) {
        Instant now = time.truncatedTo(ChronoUnit.MILLIS);
        String earlier = before.state()
                .calendar()
                .globalPause()
                .filter(pause -> !pause.by().startsWith("rota-coordinator "))
                .map(pause -> "; before that, " + pause.sentence())
                .orElse("");
        JournalState state = decide(before, new Entry.AllHeld("", new GlobalPause(cause + earlier, by, now)));
        for (RolloutState rollout : active(state.state())) {
            if (rollout.status() instanceof RolloutStatus.Running
                    || rollout.status() instanceof RolloutStatus.WaitingForCalendar) {
                Event pause = new Event.Controlled(Event.Control.PAUSE, by, now);
                state = decide(state, new Entry.RolloutChanged("", rollout.id(), rollout.revision(), pause));
            }
        }
        // A replacement may have a lost coordinator's name and another address.
        for (String coordinator : before.state().coordinators().keySet()) {
            state = decide(state, new Entry.CoordinatorDeclared("", coordinator, ""));
        }
        // A token that was used later would otherwise work a second time.
        Registry registry = state.state().registry();
        Access access = registry.access();
        return access.tokens().isEmpty()
                ? state
                : decide(state, new Entry.RegistryChanged("", "", registry.with(access.withoutTokens(token -> true))));
    }

    private static JournalState decide(JournalState state, Entry entry) {
        JournalState.Decision decision = state.decide(entry, CoordinatorStateMachine::apply);
        if (decision.outcome() instanceof Outcome.Rejected rejected) {
            throw new IllegalStateException("the rollouts cannot be put on hold: " + rejected.reason());
        }
        return decision.next();
    }

    static List<RolloutState> active(CoordinatorState state) {
        return state.inOrder().stream().filter(r -> !r.status().ended()).toList();
    }
}

package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.ConsoleSessions;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.domain.audit.AuditLog;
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
import java.util.UUID;

/**
 * Makes a state that may be outdated safe to serve. Nothing starts until an operator releases the global hold, and each
 * running rollout must also be resumed. A turn in progress continues only if the agents' histories match the rollout.
 */
final class RecoveryHold {
    private RecoveryHold() {}

    /** Applies the hold for a command of this program, which {@code cause} describes to operators, and revokes all operators but the kept ones. */
    static JournalState apply(
            JournalState before, String command, String coordinator, String cause, List<String> kept, Instant time) {
        String by = GlobalPause.RECOVERY + command;
        Instant now = time.truncatedTo(ChronoUnit.MILLIS);
        String earlier = before.state()
                .calendar()
                .globalPause()
                .filter(pause -> !pause.followsRecovery())
                .map(pause -> "; before that, " + pause.sentence())
                .orElse("");
        JournalState writable = before.featureLevel() < FeatureLevel.PREVIOUS
                ? before.apply(JournalState.activation(FeatureLevel.PREVIOUS)).next()
                : before;
        JournalState state = decide(writable, new Entry.AllHeld("", new GlobalPause(cause + earlier, by, now)));
        for (RolloutState rollout : active(state.state())) {
            if (rollout.status() instanceof RolloutStatus.Running
                    || rollout.status() instanceof RolloutStatus.WaitingForCalendar) {
                Event pause = new Event.Controlled(Event.Control.PAUSE, by, now);
                state = decide(state, new Entry.RolloutChanged("", rollout.id(), rollout.revision(), pause));
            }
        }
        // A replacement may have a lost coordinator's name and another address.
        for (String name : before.state().coordinators().keySet()) {
            state = decide(state, new Entry.CoordinatorDeclared("", name, ""));
        }
        Registry registry = state.state().registry();
        AuditLog audit = registry.audit()
                .with(List.of(event(command, coordinator, cause, now)))
                .orElse(registry.audit());
        // A token or link that was used later would otherwise work a second time, and a closed session would reopen.
        Access access = registry.access().withoutTokens(token -> true);
        for (Account account : access.accounts().values()) {
            access = access.with(account.ended());
        }
        // Any revocation may be lost. Certificates are dated to the second, and one that is issued next must be valid.
        access = access.revokingOperators(
                kept, by, cause, now.truncatedTo(ChronoUnit.SECONDS).minusMillis(1));
        return decide(
                state,
                new Entry.RegistryChanged(
                        "", "", registry.withAudit(audit).withAccess(access).withConsole(ConsoleSessions.NONE)));
    }

    /** Marks the gap in the audit log. */
    private static AuditEvent event(String command, String coordinator, String cause, Instant now) {
        return new AuditEvent(
                UUID.randomUUID().toString(),
                0,
                0,
                now,
                now,
                1,
                new AuditEvent.Origin(
                        System.getProperty("user.name"), AuditEvent.Origin.AUTOMATIC, "host", coordinator),
                new AuditEvent.Request(command + "-coordinator", cause, ""),
                new AuditEvent.Target(List.of(), "", coordinator),
                AuditEvent.Result.DONE);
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

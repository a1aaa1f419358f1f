package dev.rota.coordinator.runtime.script;

import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides whether a run works or waits. While it waits, its undo commands have run; while it works, their commands are in effect. */
final class RunActivity {

    /** A rollout's survey before its first change normally takes seconds, and does not count as a wait. */
    private static final Duration LONGEST_SURVEY = Duration.ofMinutes(2);

    private RunActivity() {}

    /** Whether the run has ended or is about to, or waits for an operator or for the calendar. */
    static boolean idle(CoordinatorState state, Run run, Instant now) {
        if (run.status() instanceof RunStatus.Waiting) {
            return !RunAdmission.admission(state.calendar(), run.script(), now).open(now);
        }
        if (run.work().isEmpty() || run.cleansUp() || run.manualTask().isPresent()) {
            return true;
        }
        return rollout(state, run)
                .map(r -> waits(r, now))
                .orElseGet(() -> state.calendar().globalPause().isPresent());
    }

    private static boolean waits(RolloutState r, Instant now) {
        boolean surveys = r.status() instanceof RolloutStatus.WaitingForCalendar w
                && w.code().equals(CalendarAdmission.NOT_CHECKED)
                && now.isBefore(w.since().plus(LONGEST_SURVEY));
        return r.status().waitsSince().isPresent() && !surveys;
    }

    /** Whether a run that is not idle has work ahead for which its undone commands must run again. */
    static boolean needsEffects(CoordinatorState state, Run run) {
        return rollout(state, run).map(RunActivity::continues).orElse(run.status() instanceof RunStatus.Working);
    }

    /** Whether the rollout is neither waiting nor ending. */
    static boolean continues(RolloutState r) {
        return !r.status().ended()
                && r.status().waitsSince().isEmpty()
                && r.status().asked().filter(RolloutStatus.Stopping::abort).isEmpty();
    }

    static Optional<RolloutState> rollout(CoordinatorState state, Run run) {
        return run.work().flatMap(work -> state.rollout(work.rollout()));
    }
}

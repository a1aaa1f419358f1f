package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Decides whether a run works or waits. While it waits, its undo commands have run; while it works, their commands are in effect. */
final class RunActivity {

    /** A rollout's survey before its first change normally takes seconds, and does not count as a wait. */
    private static final Duration LONGEST_SURVEY = Duration.ofMinutes(2);

    /** The steps that change nothing in the product, so that they can be repeated whatever became of them. */
    private static final Set<Phase> REPEATABLE =
            EnumSet.of(Phase.STAGE, Phase.CHECK, Phase.BACKUP, Phase.PREPARE_COPY, Phase.COPY, Phase.DRILL);

    private RunActivity() {}

    /**
     * How the scheduler answers a rollout that would otherwise wait for an operator although its cause may be gone. It aborts one whose
     * plan has stayed stale before the first change, so that the step is planned again. In each later opening of a standing script, it
     * retries a failed step that leaves the product alone.
     */
    static Optional<Event.Control> unattendedAnswer(CoordinatorState state, Run run, RolloutState r, Instant now) {
        if (r.status() instanceof RolloutStatus.WaitingForCalendar waiting) {
            boolean choosesAgain = run.script().repeats()
                    || run.step()
                            .flatMap(Script.Step::operation)
                            .filter(Task.Operation::toLatest)
                            .isPresent();
            boolean stale = waiting.code().equals(CalendarAdmission.STALE_PLAN)
                    && FirstChange.ahead(r)
                    && !now.isBefore(waiting.since().plus(LONGEST_SURVEY));
            return Optional.of(Event.Control.ABORT).filter(any -> choosesAgain && stale);
        } else if (r.status() instanceof RolloutStatus.Held held && run.script().repeats()) {
            boolean harmless = REPEATABLE.contains(held.phase())
                    && held.asked().isEmpty()
                    && r.rollbacks().isEmpty()
                    && r.facts().outOfService().isEmpty();
            boolean laterOpening = harmless
                    && RunAdmission.opening(state.calendar(), run.script(), now)
                            .filter(opening ->
                                    opening.covers(now) && held.since().isBefore(opening.from()))
                            .isPresent();
            return Optional.of(Event.Control.RETRY)
                    .filter(any -> laterOpening && r.admission().open(now));
        }
        return Optional.empty();
    }

    static boolean replaced(RolloutState r) {
        return r.status() instanceof RolloutStatus.Aborted aborted && aborted.replaced();
    }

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

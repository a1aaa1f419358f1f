package dev.rota.coordinator.legacy.script;

import dev.rota.coordinator.legacy.script.RunStatus.Aborted;
import dev.rota.coordinator.legacy.script.RunStatus.Aborting;
import dev.rota.coordinator.legacy.script.RunStatus.Stopped;
import dev.rota.coordinator.legacy.script.RunStatus.Waiting;
import dev.rota.coordinator.legacy.script.RunStatus.Working;
import dev.rota.coordinator.legacy.script.StepEnd.Outcome;
import dev.rota.wire.journal.v1.ScriptStepRecord;
import java.time.Instant;

public final class RunMachine {
    public static final String ABORTED = "ABORTED";

    public static final String OTHER_STEPS = "OTHER_STEPS";

    private RunMachine() {}

    public sealed interface Move {
        record To(Run run) implements Move {}

        record Rejected(String code) implements Move {}
    }

    public static Move next(Run run, RunEvent event) {
        if (run.status() instanceof Waiting w) {
            return waiting(run, w, event);
        } else if (run.status() instanceof Working w) {
            return working(run, w, event);
        } else if (run.status() instanceof Stopped s) {
            return stopped(run, s, event);
        } else if (run.status() instanceof Aborting a) {
            return aborting(run, a, event);
        }
        return new Move.Rejected("ENDED");
    }

    private static Move waiting(Run run, Waiting w, RunEvent event) {
        if (event instanceof RunEvent.Opened e) {
            return new Move.To(run.opened(w, e.at()));
        } else if (event instanceof RunEvent.Aborted e) {
            return new Move.To(aborted(run, new Working(w.attempt(), false, "", w.since()), e.by(), e.at()));
        }
        return new Move.Rejected("NOT_NOW");
    }

    private static Move working(Run run, Working w, RunEvent event) {
        if (event instanceof RunEvent.Aborted e) {
            return w.asking()
                            || run.step().filter(ScriptStepRecord::hasOperation).isEmpty()
                    ? new Move.To(aborted(run, w, e.by(), e.at()))
                    : new Move.To(run.with(new Aborting(w, e.by(), e.at())));
        } else if (event instanceof RunEvent.ConditionHeld e && w.asking()) {
            return new Move.To(run.with(new Working(w.attempt(), false, "", e.at())));
        } else if (event instanceof RunEvent.TaskEnded e && w.asking() == (e.outcome() == Outcome.SKIPPED)) {
            StepEnd end = end(w, e);
            boolean stops = e.outcome() == Outcome.FAILED
                    && run.step().filter(ScriptStepRecord::getGoesOn).isEmpty();
            return new Move.To(stops ? run.with(new Stopped(end)) : run.after(end));
        } else if (event instanceof RunEvent.RolloutBegun e && begins(run, w)) {
            return new Move.To(run.with(begun(w, e)));
        } else if (event instanceof RunEvent.Confirmed e && run.awaitsConfirmation()) {
            return new Move.To(
                    run.after(end(w, new RunEvent.TaskEnded(Outcome.DONE, "", "confirmed by " + e.by(), e.at()))));
        }
        return new Move.Rejected("NOT_NOW");
    }

    private static Move stopped(Run run, Stopped s, RunEvent event) {
        if (event instanceof RunEvent.Resumed e) {
            return e.script().beginsAs(run.script(), run.ends().size())
                    ? new Move.To(run.resumed(e.script(), s.end().attempt() + 1, e.by(), e.at()))
                    : new Move.Rejected(OTHER_STEPS);
        } else if (event instanceof RunEvent.Aborted e) {
            return new Move.To(run.last(s.end(), new Aborted(e.by(), e.at())));
        }
        return new Move.Rejected("NOT_NOW");
    }

    private static Move aborting(Run run, Aborting a, RunEvent event) {
        if (event instanceof RunEvent.RolloutBegun e && begins(run, a.work())) {
            return new Move.To(run.with(new Aborting(begun(a.work(), e), a.by(), a.at())));
        } else if (event instanceof RunEvent.TaskEnded e) {
            return new Move.To(run.last(end(a.work(), e), new Aborted(a.by(), e.at())));
        }
        return new Move.Rejected("NOT_NOW");
    }

    private static Run aborted(Run run, Working w, String by, Instant at) {
        StepEnd end = new StepEnd(w.attempt(), Outcome.FAILED, ABORTED, "ended by " + by, w.rollout(), w.since(), at);
        return run.last(end, new Aborted(by, at));
    }

    private static boolean begins(Run run, Working w) {
        return !w.asking()
                && w.rollout().isEmpty()
                && run.step().filter(ScriptStepRecord::hasOperation).isPresent();
    }

    private static Working begun(Working w, RunEvent.RolloutBegun e) {
        return new Working(w.attempt(), false, e.rollout(), w.since());
    }

    private static StepEnd end(Working w, RunEvent.TaskEnded e) {
        return new StepEnd(w.attempt(), e.outcome(), e.code(), e.said(), w.rollout(), w.since(), e.at());
    }
}

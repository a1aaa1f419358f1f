package dev.rota.coordinator.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.script.CommandRun.State;
import dev.rota.coordinator.script.RunStatus.Aborted;
import dev.rota.coordinator.script.RunStatus.Aborting;
import dev.rota.coordinator.script.RunStatus.Stopped;
import dev.rota.coordinator.script.RunStatus.Waiting;
import dev.rota.coordinator.script.RunStatus.Working;
import dev.rota.coordinator.script.ScriptStepResult.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The pure state machine of a script run. An invalid event is rejected and changes nothing. */
public final class RunMachine {

    private RunMachine() {}

    /** The result of applying an event. */
    public sealed interface Move {
        /** The run after the event. */
        record To(Run run) implements Move {}

        /** The event is invalid in the run's state. */
        record Rejected(RefusalCode code, String reason) implements Move {}
    }

    /** Applies an event to a run. */
    public static Move next(Run run, RunEvent event) {
        Move move = move(run, event);
        return move instanceof Move.To to ? new Move.To(to.run().withRevision(run.revision() + 1)) : move;
    }

    private static Move move(Run run, RunEvent event) {
        boolean undoFailed = run.hasFailedUndo();
        if (event instanceof RunEvent.CommandChanged e && run.active()) {
            return command(run, e);
        } else if (event instanceof RunEvent.Confirmed e
                && run.strandedCommand().isPresent()) {
            CommandRun over = run.strandedCommand().get().unknown(e.by() + " has confirmed that it no longer runs");
            return command(run, new RunEvent.CommandChanged(over, e.at()));
        } else if (event instanceof RunEvent.UndoRetried && undoFailed) {
            return new Move.To(run.withCommands(run.commands().moved(State.UNDO_FAILED, State.DONE)));
        } else if (event instanceof RunEvent.Confirmed e
                && undoFailed
                && run.manualTask().isEmpty()) {
            return new Move.To(
                    acknowledged(run.withCommands(run.commands().moved(State.UNDO_FAILED, State.UNDONE)), e.by()));
        } else if (event instanceof RunEvent.Confirmed e && run.ended() && run.awaitsAnswer()) {
            return new Move.To(acknowledged(run, e.by()));
        } else if (run.cleansUp()) {
            return cleaningUp(run, event);
        } else if (run.status() instanceof Waiting w) {
            return waiting(run, w, event);
        } else if (run.status() instanceof Working w) {
            return working(run, w, event);
        } else if (run.status() instanceof Stopped s) {
            return stopped(run, s, event);
        } else if (run.status() instanceof Aborting a) {
            return aborting(run, a, event);
        }
        return new Move.Rejected(
                RefusalCode.ENDED, "run " + run.id() + " has ended; run the script again to start a new run");
    }

    private static Run acknowledged(Run run, String by) {
        return run.status() instanceof RunStatus.Failed failed
                ? run.withStatus(new RunStatus.Failed(failed.at(), by))
                : run;
    }

    /** A failure of the current step's own command ends that step in the same transition. */
    private static Move command(Run run, RunEvent.CommandChanged e) {
        CommandRun command = e.command();
        boolean anotherExecutes = run.commands()
                .executing()
                .filter(other -> !other.isOf(command.step(), command.task(), command.node()))
                .isPresent();
        if (anotherExecutes) {
            return rejected(run, e);
        }
        Run next = run.withCommands(run.commands().with(command));
        if (!command.broke() || command.step() != run.number() || run.work().isEmpty()) {
            return new Move.To(next.afterUndo(e.at()));
        }
        boolean unknown = command.state() == State.UNKNOWN;
        String code = (unknown ? DiagnosticCode.COMMAND_UNKNOWN : DiagnosticCode.COMMAND_FAILED).name();
        boolean halts = unknown && run.status() instanceof Working && !run.cleansUp();
        return move(
                next,
                halts
                        ? new RunEvent.Halted(code, command.failure(), e.at())
                        : new RunEvent.TaskEnded(Outcome.FAILED, code, command.failure(), e.at()));
    }

    /** No failure and no abort ends a clean-up early. */
    private static Move cleaningUp(Run run, RunEvent event) {
        Optional<Working> work = run.work();
        if (event instanceof RunEvent.ConditionHeld e
                && work.filter(Working::asking).isPresent()) {
            return new Move.To(run.withStatus(new Working(1, false, "", e.at())));
        } else if (event instanceof RunEvent.TaskEnded e && work.isPresent()) {
            return new Move.To(run.after(end(work.get(), e)));
        } else if (event instanceof RunEvent.Aborted e && run.ending().orElseThrow() instanceof Stopped s) {
            List<ScriptStepResult> ends =
                    Stream.concat(run.ends().stream(), Stream.of(s.end())).toList();
            return new Move.To(run.withEnds(ends).withEnding(Optional.of(new Aborted(e.by(), e.at()))));
        }
        return new Move.Rejected(
                RefusalCode.NOT_NOW,
                "run " + run.id() + " is cleaning up; follow it with 'rota run watch " + run.id() + "'");
    }

    private static Move waiting(Run run, Waiting w, RunEvent event) {
        Working unstarted = new Working(w.attempt(), false, "", w.since());
        if (event instanceof RunEvent.Opened e) {
            return new Move.To(run.opened(w, e.at()));
        } else if (event instanceof RunEvent.Aborted e) {
            return new Move.To(aborted(run, unstarted, e.by(), e.at()));
        } else if (event instanceof RunEvent.Halted e) {
            return new Move.To(halted(run, unstarted, e));
        }
        return rejected(run, event);
    }

    private static Move working(Run run, Working w, RunEvent event) {
        if (event instanceof RunEvent.Aborted e) {
            boolean operates =
                    !w.asking() && run.step().flatMap(Script.Step::operation).isPresent();
            boolean executes = run.commands()
                    .executing()
                    .filter(c -> c.step() == run.number())
                    .isPresent();
            return new Move.To(
                    operates || executes
                            ? run.withStatus(new Aborting(w, e.by(), e.at()))
                            : aborted(run, w, e.by(), e.at()));
        } else if (event instanceof RunEvent.ConditionHeld e && w.asking()) {
            return new Move.To(run.withStatus(new Working(w.attempt(), false, "", e.at())));
        } else if (event instanceof RunEvent.TaskEnded e && mayEnd(run, w, e.outcome())) {
            ScriptStepResult end = end(w, e);
            boolean stops = e.outcome() == Outcome.FAILED
                    && run.step().filter(Script.Step::continues).isEmpty();
            return new Move.To(stops ? run.cleanUp(new Stopped(end), e.at()) : run.after(end));
        } else if (event instanceof RunEvent.Halted e && w.rollout().isEmpty()) {
            return new Move.To(halted(run, w, e));
        } else if (event instanceof RunEvent.Closed e) {
            // An attempt starts at most one rollout.
            int attempt = w.rollout().isEmpty() ? w.attempt() : w.attempt() + 1;
            return new Move.To(run.withStatus(new Waiting(attempt, e.at())));
        } else if (event instanceof RunEvent.RolloutBegun e && begins(run, w)) {
            return new Move.To(run.withStatus(begun(w, e)));
        } else if (event instanceof RunEvent.Confirmed e && run.manualTask().isPresent()) {
            return new Move.To(
                    run.after(end(w, new RunEvent.TaskEnded(Outcome.DONE, "", "confirmed by " + e.by(), e.at()))));
        }
        return rejected(run, event);
    }

    /** A step is skipped for its condition. An operation is also skipped if its plan needs an operator. */
    private static boolean mayEnd(Run run, Working w, Outcome outcome) {
        return outcome == Outcome.SKIPPED ? w.asking() || begins(run, w) : !w.asking();
    }

    private static Run halted(Run run, Working w, RunEvent.Halted e) {
        return run.cleanUp(
                new Stopped(end(w, new RunEvent.TaskEnded(Outcome.FAILED, e.code(), e.said(), e.at()))), e.at());
    }

    /** A stopped run has had its clean-up, so an abort ends it at once. */
    private static Move stopped(Run run, Stopped s, RunEvent event) {
        int attempt = s.end().attempt() + 1;
        if (event instanceof RunEvent.Resumed
                && run.failedRedo().isPresent()
                && run.commands().settled()) {
            return new Move.Rejected(
                    RefusalCode.NOT_NOW, run.obstacle(run.failedRedo().get()));
        } else if (event instanceof RunEvent.Resumed && !run.commands().settled()) {
            return new Move.Rejected(
                    RefusalCode.NOT_NOW,
                    "run " + run.id() + " is repeating its undo commands; try again when they have ended");
        } else if (event instanceof RunEvent.Resumed e) {
            return e.script().beginsAs(run.script(), run.ends().size())
                    ? new Move.To(run.resumed(e.script(), attempt, e.by(), e.at()))
                    : new Move.Rejected(RefusalCode.OTHER_STEPS, otherSteps(run));
        } else if (event instanceof RunEvent.Confirmed e && run.unknownCommand().isPresent()) {
            Run known = run.withCommands(run.commands().moved(State.UNKNOWN, State.DONE));
            return new Move.To(known.resumed(run.script(), attempt, e.by(), e.at()));
        } else if (event instanceof RunEvent.Aborted e) {
            return new Move.To(run.finished(s.end()).withStatus(new Aborted(e.by(), e.at())));
        }
        return rejected(run, event);
    }

    /** Also records a rollout that starts concurrently with the abort, so that it is not orphaned. */
    private static Move aborting(Run run, Aborting a, RunEvent event) {
        if (event instanceof RunEvent.RolloutBegun e && begins(run, a.work())) {
            return new Move.To(run.withStatus(new Aborting(begun(a.work(), e), a.by(), a.at())));
        } else if (event instanceof RunEvent.TaskEnded e) {
            return new Move.To(run.finished(end(a.work(), e)).cleanUp(new Aborted(a.by(), e.at()), e.at()));
        }
        return rejected(run, event);
    }

    private static String otherSteps(Run run) {
        int over = run.ends().size();
        return (over == 1 ? "step 1 of run " + run.id() + " is" : "steps 1 to " + over + " of run " + run.id() + " are")
                + " complete, but the script has changed there; to start over, end the run with 'rota run abort "
                + run.script().name() + "'";
    }

    private static Run aborted(Run run, Working w, String by, Instant at) {
        ScriptStepResult end = new ScriptStepResult(
                w.attempt(),
                Outcome.FAILED,
                DiagnosticCode.ABORTED.name(),
                "aborted by " + by,
                w.rollout(),
                w.since(),
                at);
        return run.finished(end).cleanUp(new Aborted(by, at), at);
    }

    private static boolean begins(Run run, Working w) {
        return !w.asking()
                && w.rollout().isEmpty()
                && run.step().flatMap(Script.Step::operation).isPresent();
    }

    private static Working begun(Working w, RunEvent.RolloutBegun e) {
        return new Working(w.attempt(), false, e.rollout(), w.since());
    }

    private static ScriptStepResult end(Working w, RunEvent.TaskEnded e) {
        return new ScriptStepResult(w.attempt(), e.outcome(), e.code(), e.said(), w.rollout(), w.since(), e.at());
    }

    private static Move rejected(Run run, RunEvent event) {
        Optional<String> what = run.step().map(s -> "step " + run.number() + " of run " + run.id());
        String subject = what.orElse("run " + run.id());
        if (event instanceof RunEvent.Confirmed) {
            return new Move.Rejected(RefusalCode.NOT_NOW, subject + " is not waiting for a confirmation");
        }
        return new Move.Rejected(
                RefusalCode.NOT_NOW,
                event instanceof RunEvent.Aborted
                        ? "run " + run.id() + " is already aborting and ends with its current step"
                        : subject + " is not in a state that allows this");
    }
}

package dev.rota.coordinator.script;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.script.RunStatus.Succeeded;
import dev.rota.coordinator.script.RunStatus.Waiting;
import dev.rota.coordinator.script.RunStatus.Working;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * One execution of a script.
 *
 * @param by the operator who started or last resumed it
 * @param revision counts its changes
 * @param ends the results of the finished steps, in order
 * @param ending during the clean-up, which runs the undo commands and then {@code finally}: the status that follows it
 * @param finallyEnds the results of the steps under {@code finally}, from the last clean-up
 */
@Value.Builder
public record Run(
        String id,
        Script script,
        String by,
        Instant startedAt,
        long revision,
        List<ScriptStepResult> ends,
        RunStatus status,
        CommandRuns commands,
        Optional<RunStatus> ending,
        List<ScriptStepResult> finallyEnds)
        implements WithRun {

    public Run {
        ends = List.copyOf(ends);
        finallyEnds = List.copyOf(finallyEnds);
    }

    /** A run that has started no command. */
    public Run(
            String id,
            Script script,
            String by,
            Instant startedAt,
            long revision,
            List<ScriptStepResult> ends,
            RunStatus status) {
        this(id, script, by, startedAt, revision, ends, status, CommandRuns.NONE, Optional.empty(), List.of());
    }

    /** A new run at its first step. */
    static Run start(String id, Script script, String by, Instant now) {
        return new Run(id, script, by, now, 0, List.of(), begin(script, 0, 1, now));
    }

    private static RunStatus begin(Script script, int over, int attempt, Instant now) {

        return script.waitsAt(over) ? new Waiting(attempt, now) : working(script, over, attempt, now);
    }

    private static Working working(Script script, int over, int attempt, Instant now) {
        return new Working(attempt, script.allSteps().get(over).onlyIf().isPresent(), "", now);
    }

    /** Whether the run has reached a final status. */
    public boolean ended() {
        return status.endedAt().isPresent();
    }

    /** Whether the leader has anything left to do for it. An ended run may be repeating its undo commands. */
    public boolean active() {
        return !ended() || !commands.settled();
    }

    public boolean cleansUp() {
        return ending.isPresent();
    }

    /** The current step; empty once all have finished, and while the undo commands of the clean-up run. */
    public Optional<Script.Step> step() {
        if (cleansUp()) {
            return work().map(any -> script.finallySteps().get(finallyEnds.size()));
        }
        return ends.size() < script.steps().size() ? Optional.of(script.steps().get(ends.size())) : Optional.empty();
    }

    /** The number of the current step, counted from 1. */
    public int number() {
        return (cleansUp() ? script.steps().size() + finallyEnds.size() : ends.size()) + 1;
    }

    /** The current attempt's id, unique across all runs; empty unless a step is executing. */
    public Optional<String> attempt() {
        // The steps under finally run again with each clean-up.
        return work().map(w -> attemptId(cleansUp() ? w.since().toString() : String.valueOf(w.attempt())));
    }

    /** The ids of the current step's earlier attempts, newest first. */
    public Stream<String> earlierAttempts() {
        int current = work().map(Working::attempt).orElse(1);
        return IntStream.range(1, current).mapToObj(back -> attemptId(String.valueOf(current - back)));
    }

    private String attemptId(String attempt) {
        return "run/" + id + "/" + number() + "/" + attempt;
    }

    /** The commands of completed steps that have an undo. They must be in effect whenever the run works. */
    private Stream<CommandRun> effects() {
        return commands.all().stream()
                .filter(c -> c.step() <= ends.size()
                        && ends.get(c.step() - 1).outcome() == ScriptStepResult.Outcome.DONE
                        && script.steps().get(c.step() - 1).task().equals(c.task()));
    }

    /** The first command of a completed step that was undone for a wait, and must run again before the run continues. */
    public Optional<CommandRun> nextRedo() {
        return effects().filter(c -> c.state() == CommandRun.State.UNDONE).findFirst();
    }

    /**
     * Such a command that has been run again without success, or one whose undo has failed. Nobody knows whether the latter is in effect,
     * so it can be neither repeated nor relied on.
     */
    public Optional<CommandRun> failedRedo() {
        Stream<CommandRun> ofCurrentStep = commands.all().stream().filter(c -> c.step() == number());
        return effects()
                .filter(CommandRun::broke)
                .findFirst()
                .or(() -> Stream.concat(effects(), ofCurrentStep)
                        .filter(c -> c.state() == CommandRun.State.UNDO_FAILED)
                        .findFirst());
    }

    /** Why the run cannot continue after a wait, for a {@link #failedRedo}. */
    public String obstacle(CommandRun failed) {
        return failed.broke()
                ? "step " + failed.step() + " of run " + id + " could not be repeated after the wait: "
                        + failed.failure()
                : "the undo of step " + failed.step() + " of run " + id + " has failed: " + failed.failure()
                        + "; first repeat it with 'rota run retry " + id
                        + "', or undo it manually and run 'rota run confirm " + id + "'";
    }

    /** The command at which the run has stopped because its outcome is unknown, unless it has been undone since. */
    public Optional<CommandRun> unknownCommand() {
        return commands.in(CommandRun.State.UNKNOWN).stream()
                .filter(c -> status instanceof RunStatus.Stopped
                        && c.step() == number()
                        && step().flatMap(Script.Step::command).equals(Optional.of(c.task())))
                .findFirst();
    }

    /** Whether an operator has aborted it, and it has not ended yet. */
    public boolean aborting() {
        return status instanceof RunStatus.Aborting || ending.orElse(null) instanceof RunStatus.Aborted;
    }

    /** The execution in progress, if an abort ends it. That spares the undo commands and {@code finally}. */
    public Optional<CommandRun> abortedCommand() {
        return commands.executing()
                .filter(c -> aborting()
                        && c.state() == CommandRun.State.RUNNING
                        && c.step() <= script.steps().size());
    }

    /** The execution that keeps the run from ending, if only an operator can tell that it is over. */
    public Optional<CommandRun> strandedCommand() {
        return commands.executing().filter(c -> c.outOfReach() && (aborting() || cleansUp()));
    }

    /** The failures that have not stopped the run, as sentences. */
    public List<String> failures() {
        return failures(ScriptStepResult::said);
    }

    /** The same, with another description of why a step failed. */
    public List<String> failures(Function<ScriptStepResult, String> cause) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < ends.size(); i++) {
            ScriptStepResult end = ends.get(i);
            boolean aborted = DiagnosticCode.ABORTED.name().equals(end.code());
            if (end.outcome() == ScriptStepResult.Outcome.FAILED
                    && script.steps().get(i).continues()
                    && !aborted) {
                all.add(failure(i, cause.apply(end)));
            }
        }
        commands.in(CommandRun.State.UNDO_FAILED)
                .forEach(c -> all.add("the undo of step " + c.step() + " failed: " + c.failure()));
        for (int i = 0; i < finallyEnds.size(); i++) {
            if (finallyEnds.get(i).outcome() == ScriptStepResult.Outcome.FAILED) {
                all.add(failure(script.steps().size() + i, cause.apply(finallyEnds.get(i))));
            }
        }
        return all;
    }

    private String failure(int index, String cause) {
        return "step " + (index + 1) + " (" + script.allSteps().get(index).name() + ") failed: " + cause;
    }

    /** Whether it has a failure that nobody has answered. One under {@code finally} counts only for a standing script. */
    public boolean awaitsAnswer() {
        return status instanceof RunStatus.Stopped
                || (script.repeats()
                        && status instanceof RunStatus.Failed failed
                        && failed.acknowledgedBy().isEmpty())
                || hasFailedUndo();
    }

    public boolean hasFailedUndo() {
        return !commands.in(CommandRun.State.UNDO_FAILED).isEmpty();
    }

    /** What the steps under {@code finally} learn: succeeded, failed or aborted. Empty outside the clean-up. */
    public String outcome() {
        return ending.map(end -> {
                    if (end instanceof RunStatus.Aborted) {
                        return "aborted";
                    }
                    return end instanceof Succeeded && failures().isEmpty() ? "succeeded" : "failed";
                })
                .orElse("");
    }

    /** When its operator last submitted or resumed it. */
    public Instant authorizedAt() {
        Stream<Instant> resumed = Stream.of(
                        ends.stream().filter(end -> end.attempt() > 1).map(ScriptStepResult::from),
                        work().filter(w -> w.attempt() > 1).map(Working::since).stream(),
                        status instanceof Waiting w && w.attempt() > 1 ? Stream.of(w.since()) : Stream.<Instant>empty())
                .flatMap(times -> times);
        return resumed.max(Comparator.naturalOrder()).orElse(startedAt);
    }

    /** The executing step, including during an abort. */
    public Optional<Working> work() {
        if (status instanceof RunStatus.Aborting a) {
            return Optional.of(a.work());
        }
        return status instanceof Working w ? Optional.of(w) : Optional.empty();
    }

    /** Whether the current step is waiting for the window, or is executing and has started no rollout. */
    public boolean begins() {
        return status instanceof Waiting
                || (status instanceof Working w && w.rollout().isEmpty());
    }

    /** The manual task that awaits an operator, if any. */
    public Optional<Task.Manual> manualTask() {
        return status instanceof Working w
                        && !w.asking()
                        && step().map(Script.Step::task).orElse(null) instanceof Task.Manual m
                ? Optional.of(m)
                : Optional.empty();
    }

    /** Starts the step that was waiting for the window. */
    Run opened(Waiting waited, Instant at) {
        return withStatus(working(script, ends.size(), waited.attempt(), at));
    }

    /** Retries the failed step, possibly with an edited script. */
    Run resumed(Script now, int attempt, String who, Instant at) {
        Run next = withScript(now).withBy(who).withFinallyEnds(List.of());
        // The operator may have deleted the failed step and all after it.
        return ends.size() == now.steps().size()
                ? next.cleanUp(new Succeeded(at), at)
                : next.withStatus(begin(now, ends.size(), attempt, at));
    }

    /** Records the step's result and starts the next step, or the clean-up. */
    Run after(ScriptStepResult end) {
        Run next = finished(end);
        if (cleansUp()) {
            return next.nextFinally(end.to());
        }
        return next.ends.size() == script.steps().size()
                ? next.cleanUp(new Succeeded(end.to()), end.to())
                : next.withStatus(begin(script, next.ends.size(), 1, end.to()));
    }

    /** Records the step's result. */
    Run finished(ScriptStepResult end) {
        Run next = withCommands(commands.finished(number()));
        return cleansUp() ? next.withFinallyEnds(plus(finallyEnds, end)) : next.withEnds(plus(ends, end));
    }

    /** Runs the undo commands and {@code finally}, and then takes that status. Without either, it does so at once. */
    Run cleanUp(RunStatus then, Instant at) {
        return withEnding(Optional.of(then))
                .withStatus(new RunStatus.Undoing(at))
                .afterUndo(at);
    }

    /** Continues the clean-up if no undo command is left. */
    Run afterUndo(Instant at) {
        return status instanceof RunStatus.Undoing && commands.settled() ? nextFinally(at) : this;
    }

    private Run nextFinally(Instant at) {
        if (finallyEnds.size() < script.finallySteps().size()) {
            return withStatus(working(script, number() - 1, 1, at));
        }
        RunStatus end = ending.orElseThrow();
        if (end instanceof RunStatus.Aborted aborted) {
            end = new RunStatus.Aborted(aborted.by(), at);
        } else if (end instanceof Succeeded) {
            end = cleanUpFailed() ? new RunStatus.Failed(at, "") : new Succeeded(at);
        }
        return withEnding(Optional.empty()).withStatus(end);
    }

    private boolean cleanUpFailed() {
        return hasFailedUndo()
                || IntStream.range(0, finallyEnds.size())
                        .anyMatch(i -> finallyEnds.get(i).outcome() == ScriptStepResult.Outcome.FAILED
                                && !script.finallySteps().get(i).continues());
    }

    private static List<ScriptStepResult> plus(List<ScriptStepResult> results, ScriptStepResult end) {
        return Stream.concat(results.stream(), Stream.of(end)).toList();
    }
}

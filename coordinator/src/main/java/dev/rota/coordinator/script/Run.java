package dev.rota.coordinator.script;

import dev.rota.coordinator.script.RunStatus.Succeeded;
import dev.rota.coordinator.script.RunStatus.Waiting;
import dev.rota.coordinator.script.RunStatus.Working;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One execution of a script.
 *
 * @param by the operator who started or last resumed it
 * @param revision counts its changes
 * @param ends the results of the finished steps, in order
 */
public record Run(
        String id,
        Script script,
        String by,
        Instant startedAt,
        long revision,
        List<ScriptStepResult> ends,
        RunStatus status) {
    public Run {
        ends = List.copyOf(ends);
    }

    /** A new run at its first step. */
    static Run start(String id, Script script, String by, Instant now) {
        return new Run(id, script, by, now, 0, List.of(), begin(script, 0, 1, now));
    }

    private static RunStatus begin(Script script, int over, int attempt, Instant now) {
        if (over == script.steps().size()) {
            return new Succeeded(now);
        }
        return script.waitsAt(over) ? new Waiting(attempt, now) : working(script, over, attempt, now);
    }

    private static Working working(Script script, int over, int attempt, Instant now) {
        return new Working(attempt, script.steps().get(over).onlyIf().isPresent(), "", now);
    }

    /** Whether the run has reached a final status. */
    public boolean ended() {
        return status.endedAt().isPresent();
    }

    /** The current step; empty once all have finished. */
    public Optional<Script.Step> step() {
        return ends.size() < script.steps().size() ? Optional.of(script.steps().get(ends.size())) : Optional.empty();
    }

    /** The number of the current step, counted from 1. */
    public int number() {
        return ends.size() + 1;
    }

    /** The current attempt's id, unique across all runs; empty unless a step is executing. */
    public Optional<String> attempt() {
        return work().map(w -> "run/" + id + "/" + number() + "/" + w.attempt());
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

    /** The next revision, with another status. */
    Run with(RunStatus changed) {
        return new Run(id, script, by, startedAt, revision + 1, ends, changed);
    }

    /** Starts the step that was waiting for the window. */
    Run opened(Waiting waited, Instant at) {
        return with(working(script, ends.size(), waited.attempt(), at));
    }

    /** Retries the failed step, possibly with an edited script. */
    Run resumed(Script now, int attempt, String who, Instant at) {
        return new Run(id, now, who, startedAt, revision + 1, ends, begin(now, ends.size(), attempt, at));
    }

    /** Records the step's result and starts the next step. */
    Run after(ScriptStepResult end) {
        List<ScriptStepResult> all = with(end);
        return new Run(id, script, by, startedAt, revision + 1, all, begin(script, all.size(), 1, end.to()));
    }

    /** Records the step's result and ends the run as aborted. */
    Run last(ScriptStepResult end, RunStatus.Aborted aborted) {
        return new Run(id, script, by, startedAt, revision + 1, with(end), aborted);
    }

    private List<ScriptStepResult> with(ScriptStepResult end) {
        List<ScriptStepResult> all = new ArrayList<>(ends);
        all.add(end);
        return all;
    }
}

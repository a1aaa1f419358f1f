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
 * @param ends of the steps that are over, in order
 */
public record Run(
        String id,
        Script script,
        String by,
        Instant startedAt,
        long revision,
        List<ScriptStepResult> ends,
        RunStatus status) {
    /** Copies the list. */
    public Run {
        ends = List.copyOf(ends);
    }

    /** At the beginning of its first step. */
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

    /** Nothing more will happen. */
    public boolean ended() {
        return status.endedAt().isPresent();
    }

    /** The first step that is not over; empty once all are. */
    public Optional<Script.Step> step() {
        return ends.size() < script.steps().size() ? Optional.of(script.steps().get(ends.size())) : Optional.empty();
    }

    /** Its number, counted from 1. */
    public int number() {
        return ends.size() + 1;
    }

    /** Its id, unlike that of any other step and attempt of any run; empty while it is not being done. */
    public Optional<String> attempt() {
        return work().map(w -> "run/" + id + "/" + number() + "/" + w.attempt());
    }

    /** What is being done; empty: nothing is. */
    public Optional<Working> work() {
        if (status instanceof RunStatus.Aborting a) {
            return Optional.of(a.work());
        }
        return status instanceof Working w ? Optional.of(w) : Optional.empty();
    }

    /** Its step has not led to anything that goes on without it. */
    public boolean begins() {
        return status instanceof Waiting
                || (status instanceof Working w && w.rollout().isEmpty());
    }

    /** What a person must do now; empty: nothing. */
    public Optional<Task.Manual> manualTask() {
        return status instanceof Working w
                        && !w.asking()
                        && step().map(Script.Step::task).orElse(null) instanceof Task.Manual m
                ? Optional.of(m)
                : Optional.empty();
    }

    /** The same a change later. */
    Run with(RunStatus changed) {
        return new Run(id, script, by, startedAt, revision + 1, ends, changed);
    }

    /** The window has opened, and the step it has waited with begins. */
    Run opened(Waiting waited, Instant at) {
        return with(working(script, ends.size(), waited.attempt(), at));
    }

    /** The step it has stopped at is tried again, perhaps as another script has it. */
    Run resumed(Script now, int attempt, String who, Instant at) {
        return new Run(id, now, who, startedAt, revision + 1, ends, begin(now, ends.size(), attempt, at));
    }

    /** The step is over, and the next one begins. */
    Run after(ScriptStepResult end) {
        List<ScriptStepResult> all = with(end);
        return new Run(id, script, by, startedAt, revision + 1, all, begin(script, all.size(), 1, end.to()));
    }

    /** The step is over, and no other begins. */
    Run last(ScriptStepResult end, RunStatus.Aborted aborted) {
        return new Run(id, script, by, startedAt, revision + 1, with(end), aborted);
    }

    private List<ScriptStepResult> with(ScriptStepResult end) {
        List<ScriptStepResult> all = new ArrayList<>(ends);
        all.add(end);
        return all;
    }
}

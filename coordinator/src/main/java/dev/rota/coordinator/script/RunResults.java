package dev.rota.coordinator.script;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.script.ScriptStepResult.Outcome;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sums up what the steps of a run have done so far. */
public record RunResults(Run run) {
    /** How many steps the run has left behind. That excludes the step at which it was aborted. */
    public int finished() {
        return (int)
                IntStream.range(0, run.ends().size()).filter(this::isFinished).count();
    }

    private boolean isFinished(int index) {
        ScriptStepResult end = run.ends().get(index);
        boolean tolerated = run.script().steps().get(index).continues()
                && !DiagnosticCode.ABORTED.name().equals(end.code());
        return end.outcome() != Outcome.FAILED || tolerated;
    }

    /** How many steps were skipped because their work needs an operator. */
    public int passedOver() {
        return (int) run.ends().stream()
                .filter(end -> end.outcome() == Outcome.SKIPPED)
                .filter(end -> !DiagnosticCode.CONDITION.name().equals(end.code()))
                .count();
    }

    /** The ids of the steps' rollouts, without those of earlier attempts. */
    public Stream<String> rollouts() {
        Stream<ScriptStepResult> stoppedAt = run.ending().orElse(run.status()) instanceof RunStatus.Stopped stopped
                ? Stream.of(stopped.end())
                : Stream.empty();
        return Stream.concat(
                        Stream.concat(run.ends().stream(), stoppedAt).map(ScriptStepResult::rollout),
                        run.work().map(RunStatus.Working::rollout).stream())
                .filter(id -> !id.isEmpty());
    }
}

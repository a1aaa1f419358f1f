package dev.rota.coordinator.legacy.script;

import dev.rota.coordinator.legacy.script.RunStatus.Succeeded;
import dev.rota.coordinator.legacy.script.RunStatus.Waiting;
import dev.rota.coordinator.legacy.script.RunStatus.Working;
import dev.rota.wire.journal.v1.ScriptStepRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public record Run(
        String id, Script script, String by, Instant startedAt, long revision, List<StepEnd> ends, RunStatus status) {
    public Run {
        ends = List.copyOf(ends);
    }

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
        return new Working(attempt, script.steps().get(over).hasOnlyIf(), "", now);
    }

    public boolean ended() {
        return status.endedAt().isPresent();
    }

    public Optional<ScriptStepRecord> step() {
        return ends.size() < script.steps().size() ? Optional.of(script.steps().get(ends.size())) : Optional.empty();
    }

    boolean awaitsConfirmation() {
        return status instanceof Working w
                && !w.asking()
                && step().filter(ScriptStepRecord::hasManual).isPresent();
    }

    Run with(RunStatus changed) {
        return new Run(id, script, by, startedAt, revision + 1, ends, changed);
    }

    Run opened(Waiting waited, Instant at) {
        return with(working(script, ends.size(), waited.attempt(), at));
    }

    Run resumed(Script now, int attempt, String who, Instant at) {
        return new Run(id, now, who, startedAt, revision + 1, ends, begin(now, ends.size(), attempt, at));
    }

    Run after(StepEnd end) {
        List<StepEnd> all = with(end);
        return new Run(id, script, by, startedAt, revision + 1, all, begin(script, all.size(), 1, end.to()));
    }

    Run last(StepEnd end, RunStatus.Aborted aborted) {
        return new Run(id, script, by, startedAt, revision + 1, with(end), aborted);
    }

    private List<StepEnd> with(StepEnd end) {
        List<StepEnd> all = new ArrayList<>(ends);
        all.add(end);
        return all;
    }
}

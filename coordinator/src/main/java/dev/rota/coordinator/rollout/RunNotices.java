package dev.rota.coordinator.rollout;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.Notice;
import dev.rota.coordinator.domain.NoticeId;
import dev.rota.coordinator.domain.NoticeKind;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.List;

/** What a change of a script's run has to tell people and programs outside. Its rollouts tell of themselves. */
final class RunNotices {
    private RunNotices() {}

    static List<Notice> of(long index, Instant at, String runId, CoordinatorState after) {
        return after.runs().find(runId).map(r -> of(index, at, r)).orElse(List.of());
    }

    private static List<Notice> of(long index, Instant at, Run run) {
        String name = run.script().name();
        String step = "step " + run.number()
                + run.step().map(Script.Step::name).map(n -> " (" + n + ")").orElse("");
        if (run.status() instanceof RunStatus.Stopped s) {
            String sentence = "script " + name + " has stopped at " + step + ": "
                    + s.end().said();
            return one(index, at, run, NoticeKind.HELD, s.end().code(), sentence, "rota why " + run.id());
        } else if (run.byHand().isPresent()) {
            String sentence = "script " + name + " waits for a person at " + step + ": "
                    + run.byHand().get().text();
            return one(index, at, run, NoticeKind.HELD, DiagnosticCode.MANUAL_STEP.name(), sentence, "rota run confirm " + name);
        } else if (run.status() instanceof RunStatus.Succeeded) {
            String sentence = "script " + name + " is done";
            return one(index, at, run, NoticeKind.FINISHED, "succeeded", sentence, "rota run show " + run.id());
        } else if (run.status() instanceof RunStatus.Aborted a) {
            String sentence = "script " + name + " was ended early by " + a.by();
            return one(index, at, run, NoticeKind.FINISHED, "aborted", sentence, "rota run show " + run.id());
        }
        return List.of();
    }

    private static List<Notice> one(
            long index, Instant at, Run run, NoticeKind kind, String code, String sentence, String command) {
        return List.of(
                new Notice(new NoticeId(index, 1), kind, code, run.script().clusters(), "", "", sentence, at, command));
    }
}

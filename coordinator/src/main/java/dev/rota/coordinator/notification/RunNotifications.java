package dev.rota.coordinator.notification;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.List;

/** Derives notifications from changes to a script run. Its rollouts produce their own. */
final class RunNotifications {
    private RunNotifications() {}

    static List<Notification> of(long index, Instant at, String runId, CoordinatorState after) {
        return after.runs().find(runId).map(r -> of(index, at, r)).orElse(List.of());
    }

    private static List<Notification> of(long index, Instant at, Run run) {
        String name = run.script().name();
        String step = "step " + run.number()
                + run.step().map(Script.Step::name).map(n -> " (" + n + ")").orElse("");
        if (run.status() instanceof RunStatus.Stopped s) {
            String sentence = s.end().said() + "; script " + name + " stopped at " + step;
            return one(index, at, run, NotificationKind.HELD, s.end().code(), sentence, "rota why " + run.id());
        } else if (run.manualTask().isPresent()) {
            String sentence = "script " + name + " is waiting for an operator at " + step + ": "
                    + run.manualTask().get().text();
            return one(
                    index,
                    at,
                    run,
                    NotificationKind.HELD,
                    DiagnosticCode.MANUAL_STEP.name(),
                    sentence,
                    "rota run confirm " + name);
        } else if (run.status() instanceof RunStatus.Succeeded) {
            String sentence = "script " + name + " succeeded";
            return one(index, at, run, NotificationKind.FINISHED, "succeeded", sentence, "rota run show " + run.id());
        } else if (run.status() instanceof RunStatus.Aborted a) {
            String sentence = "script " + name + " was aborted by " + a.by();
            return one(index, at, run, NotificationKind.FINISHED, "aborted", sentence, "rota run show " + run.id());
        }
        return List.of();
    }

    private static List<Notification> one(
            long index, Instant at, Run run, NotificationKind kind, String code, String sentence, String command) {
        return List.of(new Notification(
                new NotificationId(index, 1), kind, code, run.script().clusters(), "", "", sentence, at, command));
    }
}

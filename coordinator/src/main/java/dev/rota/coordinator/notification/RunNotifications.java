package dev.rota.coordinator.notification;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.ScriptStepResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives notifications from changes to a script run. Its rollouts produce their own. */
final class RunNotifications {
    private RunNotifications() {}

    static List<Notification> of(
            long index, Instant at, String runId, CoordinatorState before, CoordinatorState after) {
        Optional<Run> was = before.runs().find(runId);
        Optional<Run> run = after.runs().find(runId);
        if (run.isEmpty()) {
            return List.of();
        }
        List<Notification> all = new ArrayList<>();
        boolean moved = was.filter(old -> old.status().equals(run.get().status())
                        && old.number() == run.get().number())
                .isEmpty();
        if (moved && was.filter(Run::ended).isEmpty()) {
            all.addAll(of(index, at, run.get()));
        }
        for (CommandRun failed : run.get().commands().in(CommandRun.State.UNDO_FAILED)) {
            if (was.filter(old -> old.commands().all().contains(failed)).isEmpty()) {
                String sentence = "run " + runId + " could not undo step " + failed.step() + " ("
                        + failed.task().name() + "): " + failed.failure();
                all.add(new Notification(
                        new NotificationId(index, all.size() + 1),
                        NotificationKind.HELD,
                        DiagnosticCode.UNDO_FAILED.name(),
                        run.get().script().clusters(),
                        "",
                        failed.node(),
                        sentence,
                        at,
                        "rota why " + runId));
            }
        }
        return all;
    }

    private static List<Notification> of(long index, Instant at, Run run) {
        String name = run.script().name();
        String failures = String.join("; ", run.failures(RunNotifications::cause));
        String step = "step " + run.number()
                + run.step().map(Script.Step::name).map(n -> " (" + n + ")").orElse("");
        if (run.status() instanceof RunStatus.Stopped s) {
            String sentence = "script " + name + " stopped at " + step + ": " + cause(s.end());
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
            String sentence = "script " + name + " succeeded" + (failures.isEmpty() ? "" : ", but " + failures);
            return one(index, at, run, NotificationKind.FINISHED, "succeeded", sentence, "rota run show " + run.id());
        } else if (run.status() instanceof RunStatus.Failed) {
            String sentence = "script " + name + " has finished its steps, but " + failures;
            return one(index, at, run, NotificationKind.FINISHED, "failed", sentence, "rota why " + run.id());
        } else if (run.status() instanceof RunStatus.Aborted a) {
            String sentence =
                    "script " + name + " was aborted by " + a.by() + (failures.isEmpty() ? "" : "; " + failures);
            return one(index, at, run, NotificationKind.FINISHED, "aborted", sentence, "rota run show " + run.id());
        }
        return List.of();
    }

    private static String cause(ScriptStepResult end) {
        return NoticeText.cause(end.code(), end.said());
    }

    private static List<Notification> one(
            long index, Instant at, Run run, NotificationKind kind, String code, String sentence, String command) {
        return List.of(new Notification(
                new NotificationId(index, 1), kind, code, run.script().clusters(), "", "", sentence, at, command));
    }
}

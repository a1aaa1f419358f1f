package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.runtime.doctor.Doctor.Finding;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds script runs that wait for an operator. Held rollouts are diagnosed separately. */
public final class RunDoctor {
    private RunDoctor() {}

    /** The findings for the unfinished runs, oldest first. */
    public static List<Finding> findings(List<Run> unfinished) {
        return unfinished.stream().flatMap(r -> finding(r).stream()).toList();
    }

    private static Optional<Finding> finding(Run r) {
        String at = "run " + r.id() + " of script " + r.script().name() + " has stopped at step " + r.number()
                + r.step().map(Script.Step::name).map(n -> " (" + n + ")").orElse("") + ": ";
        if (r.status() instanceof RunStatus.Stopped s) {
            return Optional.of(finding(
                    r,
                    DiagnosticCode.RUN_STOPPED.name(),
                    at + s.end().said(),
                    s.end().to(),
                    "fix the cause and run the script again, or abort the run: rota run abort "
                            + r.script().name()));
        }
        return r.manualTask()
                .map(m -> finding(
                        r,
                        DiagnosticCode.MANUAL_STEP.name(),
                        at + m.text(),
                        r.work().orElseThrow().since(),
                        "when it is done: rota run confirm " + r.script().name()));
    }

    private static Finding finding(Run r, String code, String sentence, Instant since, String advice) {
        String cluster =
                r.script().clusters().size() == 1 ? r.script().clusters().first() : "";
        return new Finding("", cluster, "", code, sentence, Optional.of(since), "", false, advice);
    }
}

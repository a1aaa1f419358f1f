package dev.rota.summary;

import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunControl;
import java.util.Locale;

/** The state of a script run, as the command line and the console word it. */
public final class RunSummary {
    private RunSummary() {}

    /** The subcommand of {@code rota run} that sends the control. */
    public static String verb(RunControl control) {
        return control.name().replace("RUN_CONTROL_", "").toLowerCase(Locale.ROOT);
    }

    /** Whether the run has succeeded although steps have failed, or have left their work to an operator. */
    public static boolean succeededInPart(Run run) {
        return run.getState().equals("succeeded") && run.getFailuresCount() + run.getStepsPassedOver() > 0;
    }

    /** The state, such as {@code running} or {@code succeeded with 2 failures}. */
    public static String outcome(Run run) {
        if (!succeededInPart(run)) {
            return run.getState();
        }
        int failures = run.getFailuresCount();
        return "succeeded with " + (failures == 0 ? "skips" : failures + (failures == 1 ? " failure" : " failures"));
    }
}

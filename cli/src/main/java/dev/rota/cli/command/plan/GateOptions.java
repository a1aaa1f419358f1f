package dev.rota.cli.command.plan;

import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that set the timing of the health gate. */
public final class GateOptions {
    @Option(
            names = "--stable",
            paramLabel = "TIME",
            description = "Health gate: how long a node must stay healthy. Default: from the recipe.")
    @Nullable Duration stable;

    @Option(
            names = "--watch-drained",
            negatable = true,
            description = "In a full stop, keep each node drained for the --stable time. The outage is longer, but"
                    + " clients write nothing to a release that fails in that time.")
    @Nullable Boolean watchDrained;

    @Option(
            names = "--gate-wait",
            paramLabel = "TIME",
            description = "Health gate: delay before the first probe. Default: from the recipe.")
    @Nullable Duration gateWait;

    @Option(
            names = "--gate-retry",
            paramLabel = "TIME",
            description = "Health gate: how long to retry failing probes. Default: from the recipe.")
    @Nullable Duration gateRetry;

    @Option(
            names = "--gate-every",
            paramLabel = "TIME",
            description = "Health gate: interval between probes. Default: from the recipe.")
    @Nullable Duration gateEvery;

    public void into(CreatePlanRequest.Builder request) {
        ifGiven(gateWait, request::setGateWaitMs);
        ifGiven(stable, request::setGateStableMs);
        ifGiven(gateRetry, request::setGateRetryMs);
        ifGiven(gateEvery, request::setGateEveryMs);
        if (watchDrained != null) {
            request.setWatchDrained(watchDrained);
        }
    }

    /** Sets a number of milliseconds, if it was given. */
    static void ifGiven(@Nullable Duration time, IntConsumer setter) {
        if (time != null) {
            setter.accept(Math.toIntExact(time.toMillis()));
        }
    }
}

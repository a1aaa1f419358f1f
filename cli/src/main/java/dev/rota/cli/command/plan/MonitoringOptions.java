package dev.rota.cli.command.plan;

import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that set a plan's monitoring policy. */
final class MonitoringOptions {
    @Option(
            names = "--between-stable",
            paramLabel = "TIME",
            description = "How long the whole cluster must stay healthy before the next node leaves service. Default:"
                    + " from the recipe.")
    @Nullable Duration betweenStable;

    @Option(
            names = "--downtime-budget",
            paramLabel = "TIME",
            description = "Hold the rollout if the total downtime measured by the outside probe exceeds this. Default:"
                    + " no limit.")
    @Nullable Duration downtimeBudget;

    @Option(
            names = "--failed-probes",
            paramLabel = "N",
            description = "Hold the rollout if more than N outside probes fail. Default: no limit.")
    @Nullable Integer failedProbes;

    @Option(
            names = "--blocked-limit",
            paramLabel = "TIME",
            description = "Hold the rollout if a blocker stays active this long. Default: 1h.")
    @Nullable Duration blockedLimit;

    void into(CreatePlanRequest.Builder request) {
        GateOptions.ifGiven(betweenStable, request::setBetweenStableMs);
        GateOptions.ifGiven(downtimeBudget, request::setDowntimeBudgetMs);
        GateOptions.ifGiven(blockedLimit, request::setBlockedLimitMs);
        if (failedProbes != null) {
            request.setFailedProbesBudget(failedProbes);
        }
    }
}

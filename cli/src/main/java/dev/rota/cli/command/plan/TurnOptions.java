package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.NodeCount;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that control how many nodes take their turn at once, and which go first. */
final class TurnOptions {
    @Option(
            names = "--max-unavailable",
            paramLabel = "N|N%",
            converter = NodeCount.Converter.class,
            description = "Maximum nodes out of service at once: a count, or a percentage of the cluster (rounded down,"
                    + " at least 1). Above 1, nodes of one zone take their turns in parallel (default:"
                    + " the cluster's, or 1).")
    @Nullable NodeCount maxUnavailable;

    @Option(
            names = "--min-serving",
            paramLabel = "N|N%",
            converter = NodeCount.Converter.class,
            description = "Minimum nodes in service at all times: a count, or a percentage, rounded up (default:"
                    + " the cluster's, or 1).")
    @Nullable NodeCount minServing;

    @Mixin
    CanaryOptions canaries = new CanaryOptions();

    void validate(OptionValidator options) {
        options.require(
                maxUnavailable == null || maxUnavailable.count() >= 1,
                "max-unavailable",
                "--max-unavailable must be at least 1");
        options.require(
                minServing == null || minServing.count() >= 1, "min-serving", "--min-serving must be at least 1");
        canaries.validate(options);
    }

    void into(CreatePlanRequest.Builder request) {
        if (maxUnavailable != null) {
            request.setMaxUnavailable(maxUnavailable.count()).setMaxUnavailablePercent(maxUnavailable.percent());
        }
        if (minServing != null) {
            request.setMinServing(minServing.count()).setMinServingPercent(minServing.percent());
        }
        canaries.into(request);
    }
}

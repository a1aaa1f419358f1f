package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.NodeCount;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that control how many nodes take their turn at once, and which go first. */
final class TurnOptions {
    @Option(
            names = "--max-unavailable",
            paramLabel = "N|N%",
            converter = NodeCount.Converter.class,
            defaultValue = "1",
            description =
                    "Most nodes out of service at once, as a number or in percent of the cluster's nodes (rounded down, but at least"
                            + " 1). With more than one, nodes of one zone take their turns side by side (default: ${DEFAULT-VALUE}).")
    NodeCount maxUnavailable = new NodeCount(1, 0);

    @Option(
            names = "--min-serving",
            paramLabel = "N|N%",
            converter = NodeCount.Converter.class,
            defaultValue = "1",
            description =
                    "Fewest nodes serving at any time, as a number or in percent, rounded up (default: ${DEFAULT-VALUE}).")
    NodeCount minServing = new NodeCount(1, 0);

    @Mixin
    CanaryOptions canaries = new CanaryOptions();

    /** What is wrong with the options; empty when nothing is. */
    String problem() {
        if (maxUnavailable.count() < 1) {
            return "--max-unavailable is at least 1";
        }
        if (minServing.count() < 1) {
            return "--min-serving is at least 1";
        }
        return canaries.problem();
    }

    void into(CreatePlanRequest.Builder request) {
        request.setMaxUnavailable(maxUnavailable.count())
                .setMaxUnavailablePercent(maxUnavailable.percent())
                .setMinServing(minServing.count())
                .setMinServingPercent(minServing.percent());
        canaries.into(request);
    }
}

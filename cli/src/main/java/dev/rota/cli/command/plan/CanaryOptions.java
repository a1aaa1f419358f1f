package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select canary nodes. */
final class CanaryOptions {
    private static final int MAX_CANARIES = 50;

    @Option(
            names = "--canary",
            paramLabel = "N|NODE",
            split = ",",
            description = "Nodes that take their turns first, one at a time: a count, or comma-separated names.")
    List<String> canary = List.of();

    @Option(
            names = "--pause-after",
            paramLabel = "canary",
            completionCandidates = Choices.Pauses.class,
            description = "Pause after the canaries until 'rota rollouts resume'. A command that follows the rollout"
                    + " exits with code 7.")
    Choices.@Nullable Pause pauseAfter;

    @Option(names = "--no-canary", description = "Plan without the cluster's default canaries.")
    boolean none;

    void validate(OptionValidator options) {
        options.require(!none || canary.isEmpty(), "canary", "use either --canary or --no-canary, not both");
        if (counted()) {
            options.require(
                    count() >= 1 && count() <= MAX_CANARIES,
                    "canary",
                    "--canary must be node names or a number from 1 to " + MAX_CANARIES + ", found " + canary.get(0));
        }
        options.require(
                canary.size() <= MAX_CANARIES && new HashSet<>(canary).size() == canary.size(),
                "canary",
                "--canary takes up to " + MAX_CANARIES + " distinct node names");
        options.require(
                pauseAfter == null || !canary.isEmpty(),
                "pause-after",
                "--pause-after canary needs --canary with a count or node names");
    }

    void into(CreatePlanRequest.Builder request) {
        request.setPauseAfterCanary(pauseAfter != null).setNoCanary(none);
        if (counted()) {
            request.setCanaryCount(count());
        } else {
            request.addAllCanaries(canary);
        }
    }

    private boolean counted() {
        return canary.size() == 1 && canary.get(0).matches("\\d{1,6}");
    }

    private int count() {
        return Integer.parseInt(canary.get(0));
    }
}

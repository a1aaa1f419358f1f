package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.Choices;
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
            description =
                    "Nodes that go ahead of the rest, one after the other: how many, or which, separated by commas.")
    List<String> canary = List.of();

    @Option(
            names = "--pause-after",
            paramLabel = "canary",
            completionCandidates = Choices.Pauses.class,
            description =
                    "Pause once the canaries are done, until 'rota rollouts resume'; for --wait that is a hold (exit code 7).")
    Choices.@Nullable Pause pauseAfter;

    /** What is wrong with the options; empty when nothing is. */
    String problem() {
        if (counted() && (count() < 1 || count() > MAX_CANARIES)) {
            return "--canary is a number from 1 to " + MAX_CANARIES + ", or names of nodes, not " + canary.get(0);
        }
        if (canary.size() > MAX_CANARIES || new HashSet<>(canary).size() < canary.size()) {
            return "--canary takes up to " + MAX_CANARIES + " names of nodes, each once";
        }
        return pauseAfter != null && canary.isEmpty()
                ? "--pause-after canary needs --canary: how many, or which nodes"
                : "";
    }

    void into(CreatePlanRequest.Builder request) {
        request.setPauseAfterCanary(pauseAfter != null);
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

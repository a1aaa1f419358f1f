package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FailurePolicy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that set a plan's failure policy. */
final class FailureOptions {
    private static final int MAX_RETRIES = 20;
    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(10);

    @Option(
            names = "--on-failure",
            paramLabel = "WHAT",
            completionCandidates = Choices.OnFailures.class,
            description =
                    "Action when a step or health gate fails: hold waits for an operator; rollback-node"
                            + " rolls the node back and ends the rollout; rollback-all also rolls back the nodes already"
                            + " upgraded. Default: hold, but reconfigure rolls back, and so does a generic Compose application if that loses nothing.")
    Choices.@Nullable OnFailure then;

    @Option(
            names = "--retries",
            paramLabel = "N",
            description = "Automatic retries of a failed step, where a retry may help, before --on-failure applies."
                    + " Default: 0, at most 20.")
    @Nullable Integer retries;

    @Option(
            names = "--retry-backoff",
            paramLabel = "TIME",
            description = "Delay before the first retry. It doubles each time, up to 10m. Default: 10s.")
    @Nullable Duration backoff;

    void validate(OptionValidator options) {
        options.require(
                retries == null || (retries >= 0 && retries <= MAX_RETRIES),
                "retries",
                "--retries must be from 0 to " + MAX_RETRIES + ", found " + retries);
        if (backoff != null) {
            options.require(
                    !backoff.isZero() && backoff.compareTo(LONGEST_BACKOFF) <= 0,
                    "retry-backoff",
                    "--retry-backoff must be more than 0 and at most 10m, found " + Units.elapsed(backoff));
        }
    }

    void into(CreatePlanRequest.Builder request) {
        if (then == null && retries == null && backoff == null) {
            return;
        }
        request.setNoRetries(retries != null && retries == 0);
        request.setFailure(FailurePolicy.newBuilder()
                .setThen(then == null ? "" : Choices.word(then))
                .setRetries(retries == null ? 0 : retries)
                .setBackoffMs(backoff == null ? 0 : Math.toIntExact(backoff.toMillis()))
                .build());
    }
}

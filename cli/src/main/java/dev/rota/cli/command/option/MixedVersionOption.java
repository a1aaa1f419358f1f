package dev.rota.cli.command.option;

import dev.rota.cli.view.layout.Units;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that limits how long a cluster may run two versions. */
public final class MixedVersionOption {
    private static final Duration SHORTEST = Duration.ofMinutes(1);

    @Option(
            names = "--mixed-limit",
            paramLabel = "TIME",
            description = "Raise an alarm if the cluster runs two versions for longer than this. From 1m to 24h."
                    + " Default: 24h.")
    public @Nullable Duration limit;

    public void validate(OptionValidator options) {
        if (limit != null) {
            options.require(
                    limit.compareTo(SHORTEST) >= 0,
                    "mixed-limit",
                    "--mixed-limit must be at least 1m, found " + Units.elapsed(limit));
        }
    }
}

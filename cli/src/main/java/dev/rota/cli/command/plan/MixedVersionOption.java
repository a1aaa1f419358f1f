package dev.rota.cli.command.plan;

import dev.rota.cli.view.layout.Units;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that limits how long a cluster may run two versions. */
final class MixedVersionOption {
    private static final Duration SHORTEST = Duration.ofMinutes(1);

    @Option(
            names = "--mixed-limit",
            paramLabel = "TIME",
            description =
                    "How long the cluster may run two versions side by side until that is an alarm. At least 1m; default and at most: 24h.")
    @Nullable Duration limit;

    /** What is wrong with it, empty if nothing is. */
    String problem() {
        return limit != null && limit.compareTo(SHORTEST) < 0
                ? "--mixed-limit is at least 1m, not " + Units.elapsed(limit)
                : "";
    }
}

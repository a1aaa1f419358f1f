package dev.rota.coordinator.port.check;

import dev.rota.coordinator.domain.review.ReviewRule;
import java.util.Map;

/**
 * The configured checks and named commands, with the runner that executes them.
 *
 * @param clusters by name; a cluster that is missing is not watched
 * @param commands what scripts may have run, by name
 * @param review when a cluster that is missing requires a review of release notes
 */
public record ExternalMonitoring(
        ExternalChecks checks,
        Map<String, ClusterChecks> clusters,
        Map<String, NamedCommand> commands,
        ReviewRule review) {
    /** Copies the maps. */
    public ExternalMonitoring {
        clusters = Map.copyOf(clusters);
        commands = Map.copyOf(commands);
    }

    /** Without a required review by default. */
    public ExternalMonitoring(
            ExternalChecks checks, Map<String, ClusterChecks> clusters, Map<String, NamedCommand> commands) {
        this(checks, clusters, commands, ReviewRule.OPTIONAL);
    }

    /** Without commands for scripts. */
    public ExternalMonitoring(ExternalChecks checks, Map<String, ClusterChecks> clusters) {
        this(checks, clusters, Map.of());
    }

    /** Nothing is watched. */
    public static ExternalMonitoring none() {
        return new ExternalMonitoring(
                (check, timeout, answer) -> answer.accept(new CheckResult(false, "nothing is configured")), Map.of());
    }

    /** What is configured for a cluster. */
    public ClusterChecks of(String cluster) {
        return clusters.getOrDefault(cluster, ClusterChecks.none().withReview(review));
    }
}

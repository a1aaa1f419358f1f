package dev.rota.coordinator.port.check;

import dev.rota.coordinator.domain.review.ReviewRule;
import java.util.Map;

/**
 * The configured checks and named commands, with the runner that executes them.
 *
 * @param clusters the checks by cluster name; an unlisted cluster has none
 * @param commands the commands that scripts may run, by name
 * @param review when an unlisted cluster requires a review of release notes
 */
public record ExternalMonitoring(
        ExternalChecks checks,
        Map<String, ClusterChecks> clusters,
        Map<String, NamedCommand> commands,
        ReviewRule review) {
    public ExternalMonitoring {
        clusters = Map.copyOf(clusters);
        commands = Map.copyOf(commands);
    }

    public ExternalMonitoring(ExternalChecks checks, Map<String, ClusterChecks> clusters) {
        this(checks, clusters, Map.of(), ReviewRule.OPTIONAL);
    }

    public ClusterChecks of(String cluster) {
        return clusters.getOrDefault(cluster, ClusterChecks.none().withReview(review));
    }
}

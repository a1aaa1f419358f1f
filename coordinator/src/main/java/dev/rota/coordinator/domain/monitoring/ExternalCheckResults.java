package dev.rota.coordinator.domain.monitoring;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The probe, blocker and metric results used in one gate evaluation.
 *
 * @param probe the latest probe result, if any
 * @param blockers what they answered; empty where they were not asked
 * @param metrics the results for a metric gate; the journal keeps only the verdict on them
 */
public record ExternalCheckResults(
        Optional<ProbeResult> probe, List<BlockerResult> blockers, Map<MetricQuery, MetricResult> metrics) {
    /** Copies the collections. */
    public ExternalCheckResults {
        blockers = List.copyOf(blockers);
        metrics = Map.copyOf(metrics);
    }

    /** Without metrics. */
    public ExternalCheckResults(Optional<ProbeResult> probe, List<BlockerResult> blockers) {
        this(probe, blockers, Map.of());
    }

    /** Nothing was looked at. */
    public static ExternalCheckResults none() {
        return new ExternalCheckResults(Optional.empty(), List.of());
    }
}

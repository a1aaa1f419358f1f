package dev.rota.coordinator.domain.monitoring;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The probe, blocker and metric results used in one gate evaluation.
 *
 * @param probe the latest probe result, if any
 * @param blockers the blocker results; empty if the blockers did not run
 * @param metrics the results for a metric gate; the journal keeps only the verdict on them
 * @param neighbours the observations of the groups whose nodes share the host of the gate's node
 */
public record ExternalCheckResults(
        Optional<ProbeResult> probe,
        List<BlockerResult> blockers,
        Map<MetricQuery, MetricResult> metrics,
        Map<String, NodeObservation> neighbours) {
    public ExternalCheckResults {
        blockers = List.copyOf(blockers);
        metrics = Map.copyOf(metrics);
    }

    public ExternalCheckResults(
            Optional<ProbeResult> probe, List<BlockerResult> blockers, Map<MetricQuery, MetricResult> metrics) {
        this(probe, blockers, metrics, Map.of());
    }

    public ExternalCheckResults(Optional<ProbeResult> probe, List<BlockerResult> blockers) {
        this(probe, blockers, Map.of());
    }

    public static ExternalCheckResults none() {
        return new ExternalCheckResults(Optional.empty(), List.of());
    }
}

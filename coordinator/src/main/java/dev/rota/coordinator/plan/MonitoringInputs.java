package dev.rota.coordinator.plan;

import dev.rota.coordinator.domain.monitoring.BlockerPlan;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import java.util.List;
import java.util.Optional;

/**
 * A cluster's configured probe and blockers, and the current probe result.
 *
 * @param probe of the service; empty: it is not probed
 * @param blockers what is asked before each node is taken out
 * @param probeSays what the probe finds wrong now; empty: nothing
 * @param metrics the metric gates, if any
 */
public record MonitoringInputs(
        Optional<ProbePlan> probe,
        List<BlockerPlan> blockers,
        Optional<String> probeSays,
        Optional<MetricPolicy> metrics) {
    /** Copies the list. */
    public MonitoringInputs {
        blockers = List.copyOf(blockers);
    }

    /** Without metric gates. */
    public MonitoringInputs(Optional<ProbePlan> probe, List<BlockerPlan> blockers, Optional<String> probeSays) {
        this(probe, blockers, probeSays, Optional.empty());
    }

    /** Nothing does. */
    public static MonitoringInputs none() {
        return new MonitoringInputs(Optional.empty(), List.of(), Optional.empty());
    }
}

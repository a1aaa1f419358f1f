package dev.rota.coordinator.plan;

import dev.rota.coordinator.domain.monitoring.BlockerPlan;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import java.util.List;
import java.util.Optional;

/**
 * A cluster's configured probe and blockers, and the current probe result.
 *
 * @param probe the external probe, if any
 * @param blockers the checks that run before each node is taken out of service
 * @param probeSays the probe's current failure message; empty if there is none
 * @param metrics the metric gates, if any
 */
public record MonitoringInputs(
        Optional<ProbePlan> probe,
        List<BlockerPlan> blockers,
        Optional<String> probeSays,
        Optional<MetricPolicy> metrics) {
    public MonitoringInputs {
        blockers = List.copyOf(blockers);
    }

    public MonitoringInputs(Optional<ProbePlan> probe, List<BlockerPlan> blockers, Optional<String> probeSays) {
        this(probe, blockers, probeSays, Optional.empty());
    }

    public static MonitoringInputs none() {
        return new MonitoringInputs(Optional.empty(), List.of(), Optional.empty());
    }
}

package dev.rota.coordinator.plan;

import dev.rota.coordinator.domain.plan.RolloutOptions;

/**
 * An operator's request for a plan.
 *
 * @param dryRun preview without saving the plan
 */
public record PlanRequest(String cluster, OperationRequest operation, RolloutOptions options, boolean dryRun) {
    public PlanRequest dry() {
        return new PlanRequest(cluster, operation, options, true);
    }

    public PlanRequest with(RolloutOptions other) {
        return new PlanRequest(cluster, operation, other, dryRun);
    }
}

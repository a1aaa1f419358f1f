package dev.rota.coordinator.runtime.advice.check;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.concurrent.CompletableFuture;

/** Plans an operator's request as the API would, without storing the plan. */
public interface RequestPlanner {
    /** Plans with the cluster's defaults, from a survey that has already been made. */
    Plan preview(CreatePlanRequest request, ClusterObserver.Report survey) throws Refusal;

    /** Plans a request that needs more from the agents than a survey has, such as their lists of modules. */
    CompletableFuture<Plan> dryRun(CreatePlanRequest request);

    PlanDefaults defaults(String cluster);
}

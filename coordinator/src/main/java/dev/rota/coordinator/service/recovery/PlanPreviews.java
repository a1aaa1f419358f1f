package dev.rota.coordinator.service.recovery;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.advice.check.RequestPlanner;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.defaults.DefaultsPlanner;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.request.InheritedDefaults;
import dev.rota.coordinator.service.request.PlanRequests;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.concurrent.CompletableFuture;

/** Gives the adviser the same reading of a plan request that {@code CreatePlan} has. */
public record PlanPreviews(ClusterConfig config, PlanCreation plans) implements RequestPlanner {
    @Override
    public Plan preview(CreatePlanRequest request, ClusterObserver.Report survey) throws Refusal {

        PlanDefaults inherited = InheritedDefaults.of(request, defaults(request.getCluster()));
        return new DefaultsPlanner(plans, inherited).preview(PlanRequests.read(request, inherited), survey);
    }

    @Override
    public CompletableFuture<Plan> dryRun(CreatePlanRequest request) {
        return plans.plan(
                "", Futures.unchecked(() -> PlanRequests.read(request)).dry(), "");
    }

    @Override
    public PlanDefaults defaults(String cluster) {
        return config.defaults(cluster);
    }
}

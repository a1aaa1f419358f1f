package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.script.Task;
import java.util.concurrent.CompletableFuture;

/** Makes the plans of a script's steps. */
final class StepPlans {
    /** It may be made anew: what must not happen twice is that it is applied. */
    private static final String NO_REQUEST = "";

    private final StayingPlans staying;

    StepPlans(Operations operations, StayingPlans staying) {
        
        this.staying = staying;
    }

    /** The plan as things are now; a dry run is not kept. */
    CompletableFuture<Plan> plan(Task.Operation what, boolean dryRun, String by) {
        PlanRequest request = dryRun ? what.request().dry() : what.request();
        return staying.plan(NO_REQUEST, request, by);
    }
}

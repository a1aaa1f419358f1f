package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.plan.PlanRequest;
import java.util.concurrent.CompletableFuture;

/** Makes plans with access to the catalogue's uploaded files. Thread-safe. */
public final class StayingPlans {
    private final Operations operations;
    private final Catalogue catalogue;

    /** Creates them on a coordinator. */
    public StayingPlans(Coordinator coordinator, Operations operations, Catalogue catalogue) {
        this.operations = operations;
        this.catalogue = catalogue;
    }

    /** Makes the plan of any operation. */
    public CompletableFuture<Plan> plan(String requestId, PlanRequest request, String by) {
        return operations.plan(requestId, request, by, catalogue::bytes);
    }
}

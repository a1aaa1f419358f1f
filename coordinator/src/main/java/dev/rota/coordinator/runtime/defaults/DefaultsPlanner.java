package dev.rota.coordinator.runtime.defaults;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Plans a request that includes cluster defaults, and plans again without those that turn out not to apply. */
public final class DefaultsPlanner {
    private final PlanCreation plans;
    private final PlanDefaults defaults;

    /** {@code defaults} are the defaults that may be dropped from the request. */
    public DefaultsPlanner(PlanCreation plans, PlanDefaults defaults) {
        this.plans = plans;
        this.defaults = defaults;
    }

    /** As {@link PlanCreation#preview}. */
    public Plan preview(PlanRequest request, ClusterObserver.Report seen) throws Refusal {
        try {
            return plans.preview(request, seen, "");
        } catch (Refusal no) {
            return preview(
                    request.with(defaults.withoutInapplicable(request.options(), no.code())
                            .orElseThrow(() -> no)),
                    seen);
        }
    }

    /** As {@link PlanCreation#plan}. */
    public CompletableFuture<Plan> plan(String requestId, PlanRequest request, String by) {
        return plan(request, r -> plans.plan(requestId, r, by));
    }

    /** As {@link PlanCreation#planAfterAbort}. */
    public CompletableFuture<Plan> planAfterAbort(String requestId, PlanRequest request, String by) {
        return plan(request, r -> plans.planAfterAbort(requestId, r, by));
    }

    private CompletableFuture<Plan> plan(PlanRequest request, Function<PlanRequest, CompletableFuture<Plan>> planner) {
        return planner.apply(request).exceptionallyCompose(failure -> {
            String code = Futures.cause(failure) instanceof Refusal refusal ? refusal.code() : "";
            return defaults.withoutInapplicable(request.options(), code)
                    .map(options -> plan(request.with(options), planner))
                    .orElseGet(() -> CompletableFuture.failedFuture(failure));
        });
    }
}

package dev.rota.coordinator.runtime.defaults;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import java.util.concurrent.CompletableFuture;

/** Plans a request that includes cluster defaults, and plans again without those that turn out not to apply. */
public final class DefaultsPlanner {
    private final PlanCreation plans;
    private final PlanDefaults defaults;

    /** {@code defaults} are the defaults that may be dropped from the request. */
    public DefaultsPlanner(PlanCreation plans, PlanDefaults defaults) {
        this.plans = plans;
        this.defaults = defaults;
    }

    /** As {@link PlanCreation#plan}. */
    public CompletableFuture<Plan> plan(String requestId, PlanRequest request, String by) {
        return plans.plan(requestId, request, by).exceptionallyCompose(failure -> {
            String code = Futures.cause(failure) instanceof Refusal refusal ? refusal.code() : "";
            return defaults.withoutInapplicable(request.options(), code)
                    .map(options -> plan(requestId, request.with(options), by))
                    .orElseGet(() -> CompletableFuture.failedFuture(failure));
        });
    }
}

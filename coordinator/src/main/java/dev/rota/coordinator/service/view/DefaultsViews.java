package dev.rota.coordinator.service.view;

import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import java.util.ArrayList;
import java.util.List;

/** Lists the cluster defaults that a plan uses, as the configuration spells them. */
public final class DefaultsViews {
    private DefaultsViews() {}

    /** Omits the inherited defaults that did not apply to the plan. */
    public static List<String> used(PlanDefaults inherited, Plan plan) {
        List<String> used = new ArrayList<>();
        inherited.mode().ifPresent(mode -> used.add("mode: " + mode.label()));
        inherited.maxUnavailable().ifPresent(bound -> used.add("max-unavailable: " + text(bound)));
        inherited.minServing().ifPresent(bound -> used.add("min-serving: " + text(bound)));
        inherited.canaries().filter(plan.options().canaries()::equals).ifPresent(canaries -> {
            used.add("canary: " + canaries.count());
            if (canaries.pauseAfter()) {
                used.add("pause-after: canary");
            }
        });
        inherited.gate().initial().ifPresent(time -> used.add("gate-wait: " + Units.format(time)));
        inherited.gate().stable().ifPresent(time -> used.add("stable: " + Units.format(time)));
        inherited.gate().retry().ifPresent(time -> used.add("gate-retry: " + Units.format(time)));
        inherited.gate().every().ifPresent(time -> used.add("gate-every: " + Units.format(time)));
        inherited.onFailure()
                .filter(then -> then == plan.options().failure().then())
                .ifPresent(then -> used.add("on-failure: " + then.label()));
        inherited.retries().ifPresent(retries -> used.add("retries: " + retries));
        inherited.retryBackoff().ifPresent(time -> used.add("retry-backoff: " + Units.format(time)));
        if (inherited.deferFinalize() && plan.safeguards().finalizes()) {
            used.add("defer-finalize: true");
        }
        return used;
    }

    private static String text(CountOrPercent bound) {
        return bound.percent() ? bound.percentText() : Integer.toString(bound.value());
    }
}

package dev.rota.coordinator.service.view;

import dev.rota.contract.RefusalCode;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.ArrayList;
import java.util.List;

/** Lists the cluster defaults that a plan uses, as the configuration spells them. */
public final class DefaultsViews {
    private static final List<RefusalCode> CAUSED_BY_OPTIONS = List.of(
            RefusalCode.SOFT_FORBIDDEN,
            RefusalCode.SELECTION,
            RefusalCode.CANARY,
            RefusalCode.QUORUM,
            RefusalCode.MIN_SERVING);

    private DefaultsViews() {}

    /** Omits the inherited defaults that did not apply to the plan. */
    public static List<String> used(PlanDefaults inherited, Plan plan) {
        List<String> used = modeAndBounds(inherited);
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
        inherited
                .onFailure()
                .filter(then ->
                        then.isOption() && then == plan.options().failure().then())
                .ifPresent(then -> used.add("on-failure: " + then.label()));
        inherited.retries().ifPresent(retries -> used.add("retries: " + retries));
        inherited.retryBackoff().ifPresent(time -> used.add("retry-backoff: " + Units.format(time)));
        if (inherited.deferFinalize() && plan.safeguards().finalizes()) {
            used.add("defer-finalize: true");
        }
        if (inherited.watchDrained() && plan.mode() == Mode.FULL_STOP) {
            used.add("watch-drained: true");
        }
        inherited
                .commands()
                .only(plan.options().commands().names()::containsKey)
                .names()
                .forEach((phase, name) -> used.add(phase.label() + ": " + name));
        return used;
    }

    /** Adds the inherited defaults to a refusal that they may have caused, since the operator did not type them. */
    public static Throwable named(Throwable failure, PlanDefaults inherited) {
        List<String> options = modeAndBounds(inherited);
        if (options.isEmpty() || !(Futures.cause(failure) instanceof Refusal refusal)) {
            return failure;
        }
        return CAUSED_BY_OPTIONS.stream()
                .filter(code -> code.matches(refusal.code()))
                .findFirst()
                .<Throwable>map(code -> new Refusal(
                        refusal.kind(),
                        code,
                        refusal.getMessage() + " (from the cluster's defaults: " + String.join(", ", options) + ")"))
                .orElse(failure);
    }

    private static List<String> modeAndBounds(PlanDefaults inherited) {
        List<String> options = new ArrayList<>();
        inherited.mode().ifPresent(mode -> options.add("mode: " + mode.label()));
        inherited.maxUnavailable().ifPresent(bound -> options.add("max-unavailable: " + text(bound)));
        inherited.minServing().ifPresent(bound -> options.add("min-serving: " + text(bound)));
        return options;
    }

    private static String text(CountOrPercent bound) {
        return bound.percent() ? bound.percentText() : Integer.toString(bound.value());
    }
}

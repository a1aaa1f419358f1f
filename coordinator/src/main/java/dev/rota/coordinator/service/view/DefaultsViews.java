package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.option.PlanOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists the cluster defaults that a plan uses, as the configuration spells them. */
public final class DefaultsViews {
    private static final List<RefusalCode> CAUSED_BY_OPTIONS = List.of(
            RefusalCode.SOFT_FORBIDDEN,
            RefusalCode.SELECTION,
            RefusalCode.CANARY,
            RefusalCode.QUORUM,
            RefusalCode.MIN_SERVING);

    private static final Set<PlanOption> MODE_AND_BOUNDS =
            Set.of(PlanOption.MODE, PlanOption.MAX_UNAVAILABLE, PlanOption.MIN_SERVING);

    private DefaultsViews() {}

    /** Omits the inherited defaults that did not apply to the plan. */
    public static List<String> used(PlanDefaults inherited, Plan plan) {
        RolloutOptions o = plan.options();
        return spelled(inherited.only(option -> switch (option) {
            case CANARY, PAUSE_AFTER -> inherited.canaries().equals(Optional.of(o.canaries()));
            case ON_FAILURE ->
                o.failure().then().isOption()
                        && inherited.onFailure().equals(Optional.of(o.failure().then()));
            case DEFER_FINALIZE -> o.deferFinalize() && plan.safeguards().finalizes();
            case WATCH_DRAINED -> o.watchDrained() && plan.mode() == Mode.FULL_STOP;
            case BEFORE_TURN, WHILE_STOPPED, AFTER_TURN ->
                o.commands().names().containsKey(Phase.valueOf(option.name()));
            default -> true;
        }));
    }

    /** Adds the inherited defaults to a refusal that they may have caused, since the operator did not type them. */
    public static Throwable named(Throwable failure, PlanDefaults inherited) {
        List<String> options = spelled(inherited.only(MODE_AND_BOUNDS::contains));
        if (options.isEmpty() || !(Futures.cause(failure) instanceof Refusal refusal)) {
            return failure;
        }
        String added = " (options added by the cluster's defaults: " + String.join(", ", options) + ")";
        return CAUSED_BY_OPTIONS.stream().anyMatch(code -> code.matches(refusal.code()))
                ? refusal.reworded(refusal.getMessage() + added)
                : failure;
    }

    private static List<String> spelled(PlanDefaults defaults) {
        return defaults.values().entrySet().stream()
                .map(entry -> entry.getKey().key() + ": " + entry.getValue())
                .toList();
    }
}

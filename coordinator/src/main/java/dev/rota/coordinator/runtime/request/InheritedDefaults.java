package dev.rota.coordinator.runtime.request;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequestOrBuilder;
import java.util.Optional;

/** Selects the cluster defaults that a request inherits: those that it does not set itself and that suit its operation. */
public final class InheritedDefaults {
    private InheritedDefaults() {}

    public static PlanDefaults of(CreatePlanRequestOrBuilder q, PlanDefaults configured) {
        PlanKind kind = q.getReconfigure().getLastGood() ? PlanKind.ROLLBACK : PlanKind.of(q);
        // A backup that fails must not leave the service stopped.
        PlanDefaults all = q.getBackup() ? configured.orOnFailure(FailurePolicy.Then.ROLLBACK_NODE) : configured;
        boolean choosesCanaries = PlanOption.CANARY.isGiven(q) || q.getNoCanary();
        boolean fullStop = all.value(PlanOption.MODE).equals(Optional.of(Mode.FULL_STOP.label()));
        return all.only(option -> option.isInheritedBy(kind) && !option.isGiven(q))
                .only(option -> switch (option) {
                    case CANARY, PAUSE_AFTER -> !choosesCanaries;
                    // A default must not refuse a rollback that needs a full stop.
                    case MODE -> kind != PlanKind.ROLLBACK || fullStop;
                    default -> true;
                });
    }
}

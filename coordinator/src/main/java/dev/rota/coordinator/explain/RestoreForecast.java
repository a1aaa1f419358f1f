package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.upgrade.HopProgress;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.util.List;

/** Says what will happen to the data that a restore replaces. */
public final class RestoreForecast {
    private RestoreForecast() {}

    /** Empty unless the plan restores backups, or its failure policy may. */
    public static String of(Plan plan) {
        RestorePolicy policy = plan.options().restores();
        List<PlannedHop> restoring = plan.hops().stream()
                .filter(hop -> hop.rollbackOf().filter(RollbackSource::restores).isPresent())
                .toList();
        if (!restoring.isEmpty()) {
            boolean gap = policy.backsUp()
                    && restoring.stream()
                            .anyMatch(hop -> plan.first(hop, Phase.DRAIN).isEmpty()
                                    && plan.first(hop, Phase.BACKUP).orElse(0)
                                            < plan.first(hop, Phase.STOP).orElse(0));
            return policy.effect() + (gap ? "; that backup misses writes between it and the stop" : "");
        }
        boolean automatic = plan.operation() instanceof Operation.Upgrade
                && plan.options().failure().then() != FailurePolicy.Then.HOLD
                && plan.hops().stream().anyMatch(hop -> restoresFailedNode(plan, hop));
        String restore = plan.options().failure().then() == FailurePolicy.Then.ROLLBACK_LOSSLESS
                ? "an automatic rollback restores the backup only if no client has reached the new release; "
                : "an automatic rollback restores the failed node's backup, and the node loses what was written since; ";
        return automatic ? restore + policy.effect() : "";
    }

    private static boolean restoresFailedNode(Plan plan, PlannedHop hop) {
        HopProgress turns = HopProgress.after(plan.batchesOf(hop).stream()
                .filter(batch -> !batch.has(Phase.FINALIZE))
                .toList());
        return (hop.mode() == Mode.SOFT || ComposeProducts.isGeneric(plan.product()))
                && RollbackFeasibility.of(plan, hop)
                                .decide(turns, RollbackFeasibility.Scope.NODE)
                                .reversibility()
                        == Reversibility.WITH_RESTORE;
    }
}

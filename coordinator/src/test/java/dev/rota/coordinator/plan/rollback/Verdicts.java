package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.plan.upgrade.HopProgress;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.util.Collection;
import java.util.Set;

/** Asks for the verdict on a hop whose nodes have all begun the same phases. */
final class Verdicts {
    private Verdicts() {}

    static Reversibility after(Plan plan, PlannedHop hop, Collection<Phase> begun) {
        RollbackFeasibility feasibility = RollbackFeasibility.of(plan, hop);
        HopProgress all = feasibility.planned();
        return feasibility
                .decide(
                        new HopProgress(Set.copyOf(begun), all.changed(), all.backedUp(), all.drained()),
                        RollbackFeasibility.Scope.CHANGED_NODES)
                .reversibility();
    }
}

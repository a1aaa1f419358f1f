package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.time.Instant;
import java.util.List;

/**
 * The rollback steps that replace the rest of a node's lane. They are fixed once decided.
 *
 * @param by the operator who asked for it, or {@value RolloutStatus.RolledBack#BY_POLICY}
 * @param why the failure that caused the rollback
 * @param all whether previously upgraded nodes must roll back too
 * @param steps the rollback steps in order; empty if the node was not changed
 */
public record NodeRollback(String by, Instant at, String why, boolean all, List<PlannedStep> steps) {
    public NodeRollback {
        steps = List.copyOf(steps);
    }

    /** Extends the rollback to the nodes that were upgraded earlier. */
    public NodeRollback andAll() {
        return new NodeRollback(by, at, why, true, steps);
    }

    /** Why nodes must not be rolled back as planned. An operator can waive evidence from production, but not a recipe. */
    public record Ban(String why, boolean waivable) {}
}

package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.Set;

/** What is known about the writes in the data that a node's next step replaces (safety rule 29). */
public final class ReplacedWrites {
    private ReplacedWrites() {}

    /** Whether an operator has agreed to lose them. Programs of the host can write to a release that is closed to clients. */
    public static boolean mayExpire(RolloutState s, String node) {
        NodeRollback ofTurn = s.rollbacks().get(node);
        if (ofTurn == null) {
            // The planners refuse both without --accept-loss.
            return s.plan().restoresBackups() || s.plan().operation() instanceof Operation.Restore;
        }
        // Other operations have defaults that roll back.
        return s.plan().operation() instanceof Operation.Upgrade
                && switch (s.plan().options().failure().then()) {
                    case HOLD, ROLLBACK_LOSSLESS -> false;
                    case ROLLBACK_NODE, ROLLBACK_ALL -> ofTurn.by().equals(RolloutStatus.RolledBack.BY_POLICY);
                };
    }

    /** Whether what this phase keeps has all of them: it is taken after the stop, of a node that served until then. */
    public static boolean areComplete(RolloutState s, String node, Phase phase) {
        Plan plan = s.plan();
        boolean afterStop = switch (s.restores(node)) {
            case MOVE_ASIDE -> phase == Phase.RESTORE;
            case BACK_UP_STOPPED -> phase == Phase.BACKUP && s.begun(node, Phase.STOP);
            case UNGUARDED, BACK_UP_RUNNING, DISCARD -> false;
        };
        if (s.rollbacks().containsKey(node)) {
            return afterStop;
        }
        // A node that was down at planning has no drain, and has missed what the others took.
        Set<String> served = plan.nodesWith(Phase.DRAIN);
        // A later hop replaces only what the first has restored.
        boolean firstRestore = plan.hops().stream()
                .filter(hop -> hop.rollbackOf().filter(RollbackSource::restores).isPresent())
                .limit(1)
                .anyMatch(s.hop()::equals);
        return afterStop && firstRestore && (served.isEmpty() || served.contains(node));
    }
}

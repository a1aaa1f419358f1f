package dev.rota.coordinator.rollout.cluster;

import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;

/** An abort of the copies of backups, or of a drill. It waits until every agent has ended its copy, so that other work can follow, and is never held. */
public final class CopyAbort {
    private CopyAbort() {}

    /** Whether the rollout is at its last batch, which changes no node. */
    public static boolean copies(RolloutState s) {
        return s.currentBatch()
                .filter(batch -> batch.steps().anyMatch(step -> step.phase().transfers()))
                .isPresent();
    }

    /** Whether an agent is still copying. */
    public static boolean inProgress(RolloutState s) {
        return copies(s) && s.nodes().values().stream().anyMatch(NodeState.Working.class::isInstance);
    }

    /** Whether an abort is pending and a copy has ended without success, so that the rollout cannot succeed any more. */
    public static boolean due(RolloutState s) {
        return s.status().asked().filter(RolloutStatus.Stopping::abort).isPresent()
                && copies(s)
                && s.nodes().values().stream().anyMatch(NodeState.Stuck.class::isInstance);
    }
}

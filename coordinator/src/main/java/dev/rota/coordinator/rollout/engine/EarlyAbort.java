package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.OldRelease;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Lets an abort take effect before the installation, instead of after it. A full stop then starts the {@link OldRelease} again. */
public final class EarlyAbort {
    private EarlyAbort() {}

    /** Whether an abort would now return the nodes that the rollout has taken out, with the release that they had. */
    public static boolean returnsService(RolloutState s) {
        return possible(s)
                && s.nodes().keySet().stream().anyMatch(node -> s.changed(node) && OldRelease.ranOn(s, node));
    }

    /** Whether the turn began with a backup and has done nothing else, so that the rollout is still at the turn's safe point. */
    static boolean onlyBackedUp(RolloutState s) {
        Optional<Plan.Batch> turn = s.currentBatch().filter(batch -> batch.safePoint() && batch.has(Phase.BACKUP));
        return requested(s)
                && s.rollbacks().isEmpty()
                && turn.isPresent()
                && s.batchNodes().noneMatch(node -> s.changed(node) || s.begun(node, Phase.BEFORE_TURN));
    }

    /** Whether a pending abort has nodes to turn back. It needs no answer to a hold, because the failed step is given up. */
    static boolean due(RolloutState s) {
        return requested(s) && possible(s);
    }

    private static boolean possible(RolloutState s) {
        Optional<Plan.Batch> batch = s.currentBatch().filter(current -> !current.undoes());
        if (batch.isEmpty() || !OldRelease.intact(s)) {
            return false;
        }
        boolean pastSafePoint =
                !batch.get().safePoint() || s.nodes().keySet().stream().anyMatch(s::changed);
        boolean goesForward = s.rollbacks().isEmpty() || s.batchNodes().anyMatch(node -> goesForward(s, node));
        boolean unsafeToStart = OutsideChanges.outdatedPlan(s)
                || (s.status() instanceof RolloutStatus.Held hold && hold.is(HoldCode.SAFETY_RULE));
        return pastSafePoint && goesForward && !unsafeToStart;
    }

    private static boolean goesForward(RolloutState s, String node) {
        return !s.rollbacks().containsKey(node) && !(s.node(node) instanceof NodeState.Waiting);
    }

    /** Replaces the lane of every node that has no step in progress by the steps that return it. */
    static RolloutState turnBack(RolloutState state, Instant now) {
        String by = state.status().asked().orElseThrow().by();
        RolloutState s = state;
        for (String node : state.nodes().keySet()) {
            if (state.rollbacks().containsKey(node) || state.node(node) instanceof NodeState.Working) {
                continue;
            }
            List<Plan.PlannedStep> steps =
                    OldRelease.ranOn(state, node) ? NodeRollbackSteps.steps(state, node) : List.of();
            s = steps.isEmpty()
                    ? s.with(node, new NodeState.Waiting())
                    : s.turned(node, new NodeRollback(by, now, "aborted before the installation", false, steps))
                            .with(s.facts().rollbackStarted(node))
                            .with(node, new NodeState.Ready(0));
        }
        return s;
    }

    private static boolean requested(RolloutState s) {
        return s.status().asked().filter(RolloutStatus.Stopping::abort).isPresent();
    }
}

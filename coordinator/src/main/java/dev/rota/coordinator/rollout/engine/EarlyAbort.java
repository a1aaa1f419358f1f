package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets an abort that comes during a backup take effect before the installation, instead of after it. */
final class EarlyAbort {
    private EarlyAbort() {}

    /** Whether the turn began with a backup and has done nothing else, so that the rollout is still at the turn's safe point. */
    static boolean onlyBackedUp(RolloutState s) {
        Optional<Plan.Batch> turn = s.currentBatch().filter(batch -> batch.safePoint() && batch.has(Phase.BACKUP));
        return requested(s)
                && s.rollbacks().isEmpty()
                && turn.isPresent()
                && s.batchNodes().noneMatch(node -> s.changed(node) || s.begun(node, Phase.BEFORE_TURN));
    }

    /** Whether the only node was stopped for an upgrade and can simply be started again. Several nodes may need an order of starting. */
    static boolean canStartAgain(RolloutState s, String node) {
        boolean singleServer =
                s.hop().mode() == Mode.FULL_STOP && s.plan().members().size() == 1;
        boolean unchanged = Stream.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.LEAVE, Phase.WHILE_STOPPED)
                .noneMatch(phase -> s.begun(node, phase));
        return requested(s) && singleServer && unchanged && s.plan().operation() instanceof Operation.Upgrade;
    }

    /** Rolls back the turn of a single server whose next step would install the release. */
    static RolloutState beforeInstall(RolloutState s, Instant now) {
        String node = s.plan().members().get(0).node();
        if (!s.rollbacks().isEmpty() || !canStartAgain(s, node) || !(s.node(node) instanceof NodeState.Ready ready)) {
            return s;
        }
        boolean installsNext = ready.step() < s.lane(node).size()
                && s.lane(node).get(ready.step()).phase() == Phase.INSTALL;
        if (!installsNext || NodeRollbackSteps.obstacle(s, node).isPresent()) {
            return s;
        }
        NodeState.Stuck at = new NodeState.Stuck(ready.step(), Phase.INSTALL, 0, Optional.empty());
        return FailureHandler.startRollback(
                s, node, at, s.status().asked().orElseThrow().by(), "aborted before the installation", false, now);
    }

    private static boolean requested(RolloutState s) {
        return s.status() instanceof RolloutStatus.Stopping stopping && stopping.abort();
    }
}

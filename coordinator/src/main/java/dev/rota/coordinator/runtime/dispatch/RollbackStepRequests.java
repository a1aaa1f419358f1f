package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.Phase;
import dev.rota.contract.Values;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.agent.v1.RunStep;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Adds the backups to restore and retain to the step requests of a rollback. */
final class RollbackStepRequests {
    /** Phases that look at the backup: whether it is as it was before anything is stopped, and when it is put back. */
    private static final Set<Phase> WITH_BACKUP = EnumSet.of(Phase.CHECK, Phase.RESTORE);

    private RollbackStepRequests() {}

    static void complete(RunStep.Builder order, RolloutState rollout, Effect.RunStep step) {
        rollout.plan().hops().stream()
                .map(PlannedHop::rollbackOf)
                .flatMap(Optional::stream)
                .map(RollbackSource::rollout)
                .distinct()
                .forEach(order::addKeepBackups);
        rollout.hop().rollbackOf().ifPresent(t -> complete(order, t, step));
    }

    /** Whoever turns back on the way back goes on again, with the actions that lead on. */
    private static void complete(RunStep.Builder order, RollbackSource hop, Effect.RunStep step) {
        order.setBack(!step.back());
        if (order.getModules()) {
            // The files that a reload has replaced are kept under its own id.
            order.putValues(Values.ROLLOUT_ID, hop.rollout());
        }
        Optional.ofNullable(hop.restored().get(step.key().node()))
                .filter(b -> WITH_BACKUP.contains(step.key().phase()) && !step.back())
                .ifPresent(b -> order.setBackupHop(hop.hopId()).setBackupSha256(b.sha256()));
    }
}

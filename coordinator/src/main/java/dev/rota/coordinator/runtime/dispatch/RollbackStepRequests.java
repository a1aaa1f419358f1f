package dev.rota.coordinator.runtime.dispatch;

import com.google.common.collect.Streams;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.plan.PlannedMounts;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.ReplacedWrites;
import dev.rota.wire.agent.v1.RunStep;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds the backups to restore and retain to step requests. */
final class RollbackStepRequests {
    /** Phases that need the backup: the check verifies it before anything is stopped, and the restore reads it. */
    private static final Set<Phase> WITH_BACKUP = EnumSet.of(Phase.CHECK, Phase.RESTORE);

    private RollbackStepRequests() {}

    static void complete(
            RunStep.Builder order,
            CoordinatorState state,
            RolloutState rollout,
            Effect.RunStep step,
            Optional<Recipe> recipe,
            Optional<CopyPolicy> copies) {
        Phase phase = step.key().phase();
        order.setPruneBackups(prunesWithoutCleanup(rollout.plan(), recipe) && endsTurnWithBackup(rollout, step));
        Supplier<ClusterData> data = () -> DataRecords.of(state, rollout.plan().cluster());
        Stream<String> undone = ClusterQueue.of(state, rollout.plan().cluster()).stream()
                .flatMap(unfinished -> unfinished.plan().hops().stream())
                .flatMap(hop -> hop.rollbackOf().stream())
                .map(RollbackSource::rollout)
                .filter(id -> !id.isEmpty());
        Stream<String> needed = phase == Phase.CLEANUP || phase == Phase.COPY || order.getPruneBackups()
                ? DataRecords.neededAfter(state, rollout).stream()
                : Stream.empty();
        Stream<String> overtaken = state.rollouts().values().stream()
                .filter(waiting -> waiting.overtakenBy(rollout.id()))
                .map(RolloutState::id);
        Streams.concat(undone, needed, overtaken).distinct().forEach(order::addKeepBackups);
        rollout.hop().rollbackOf().ifPresent(source -> complete(order, rollout, source, step, data));
        String node = step.key().node();
        order.setDiscardReplaced(rollout.restores(node) == RestorePolicy.DISCARD);
        order.setReplacedExpires(ReplacedWrites.mayExpire(rollout, node))
                .setReplacedComplete(ReplacedWrites.areComplete(rollout, node, phase));
        PlannedMounts.spared(rollout.plan(), node).ifPresent(order::setSparedMounts);
        if (phase == Phase.CHECK && !step.undo()) {
            order.setVerifyOnly(rollout.lane(node).stream().anyMatch(PlannedStep::isBackupCheck));
            rollout.backupOf(node)
                    .flatMap(StepRecord::backup)
                    .filter(backup -> step.back())
                    .ifPresent(backup -> order.setBackupSha256(backup.sha256()));
            addLaterBackups(order, rollout, node, data);
        } else if (phase == Phase.BACKUP && step.back()) {
            // It must not overwrite the backup that is about to be restored.
            order.clearBackupHop().putValues(Values.HOP_RESTORE, "yes");
        }
        if (phase.copies() || !order.getBackupSha256().isEmpty() || order.getLaterBackupsCount() > 0) {
            copies.ifPresent(policy -> order.getCopyBuilder()
                    .setRepository(policy.repository())
                    .setRequired(policy.required())
                    .setKeep(policy.keep()));
        }
        if (phase == Phase.COPY && order.hasCopy()) {
            // This also makes up for a failed copy of a backup that a rollback needs.
            RolloutHistory.saved(state, rollout.plan().cluster(), node).stream()
                    .filter(saved -> saved.rollout().equals(rollout.id())
                            || order.getKeepBackupsList().contains(saved.rollout()))
                    .forEach(saved -> order.getCopyBuilder().putHops(saved.hop(), saved.sharedNode()));
        }
    }

    /** These operations run no cleanup, which could remove the previous release. A recipe without that phase keeps its backups. */
    private static boolean prunesWithoutCleanup(Plan plan, Optional<Recipe> recipe) {
        boolean cleansUp =
                recipe.filter(r -> r.phases().containsKey(Phase.CLEANUP)).isPresent();
        return plan.operation() instanceof Operation.Backup || (plan.operation().keepsReleaseAndData() && cleansUp);
    }

    /** Whether this is the last of the recipe's steps on a node that the plan backs up, so that no outage waits for it. */
    private static boolean endsTurnWithBackup(RolloutState rollout, Effect.RunStep step) {
        String node = step.key().node();
        List<Plan.Batch> batches = rollout.plan().batches();
        boolean ownForwardStep = !step.back() && !step.undo() && step.executor().equals(node);
        if (!ownForwardStep || rollout.batch() >= batches.size()) {
            return false;
        }
        Optional<Phase> last = ownPhases(batches.get(rollout.batch()), node).reduce((earlier, later) -> later);
        return last.equals(Optional.of(step.key().phase()))
                && batches.subList(rollout.batch() + 1, batches.size()).stream()
                        .allMatch(batch -> ownPhases(batch, node).findAny().isEmpty())
                && batches.stream().flatMap(batch -> ownPhases(batch, node)).anyMatch(Phase.BACKUP::equals);
    }

    private static Stream<Phase> ownPhases(Plan.Batch batch, String node) {
        return batch.lane(node).stream()
                .flatMap(lane -> lane.steps().stream())
                .filter(step -> step.acts() && step.on() == On.SELF && !step.undo())
                .map(PlannedStep::phase)
                .filter(phase -> !phase.copies() && !phase.runsCommand());
    }

    private static void addLaterBackups(
            RunStep.Builder order, RolloutState rollout, String node, Supplier<ClusterData> data) {
        rollout.plan().hops().stream()
                .filter(hop -> hop.firstBatch() > rollout.batch())
                .flatMap(hop -> hop.rollbackOf().stream())
                .forEach(source -> Optional.ofNullable(source.restored().get(node))
                        .ifPresent(
                                backup -> order.putLaterBackups(data.get().backupHop(source, node), backup.sha256())));
    }

    /** In a rollback plan, ordinary steps run in the rollback direction, and steps that undo a failed turn run forward. */
    private static void complete(
            RunStep.Builder order,
            RolloutState rollout,
            RollbackSource source,
            Effect.RunStep step,
            Supplier<ClusterData> data) {
        order.setBack(!step.back());
        if (order.getModules()) {
            // The files that a reload has replaced are kept under its own id.
            order.putValues(Values.ROLLOUT_ID, source.rollout());
        }
        String node = step.key().node();
        RollbackSource.Backup backup = source.restored().get(node);
        // In an unguarded plan, a node that does not serve has no check.
        boolean instead = step.key().phase() == Phase.STAGE
                && !rollout.plan().options().restores().guarded()
                && rollout.lane(node).stream().noneMatch(planned -> planned.phase() == Phase.CHECK);
        if (backup != null && (instead || WITH_BACKUP.contains(step.key().phase())) && !step.back() && !step.undo()) {
            order.setBackupHop(data.get().backupHop(source, node)).setBackupSha256(backup.sha256());
        }
    }
}

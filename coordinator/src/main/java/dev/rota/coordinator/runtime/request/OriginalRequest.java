package dev.rota.coordinator.runtime.request;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.plan.rollback.BackupRollbackPlanner;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.ConfigurationChoice;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.PatchChoice;
import dev.rota.wire.operator.v1.SelfUpgradeChoice;
import java.util.List;
import java.util.stream.Stream;

/** Derives from a plan the request that makes it again. */
public final class OriginalRequest {
    private OriginalRequest() {}

    /** The operation with the options that differ from the defaults. Repairs and finalizations have no such request. */
    public static CreatePlanRequest.Builder of(Plan plan, PlanDefaults defaults) {
        CreatePlanRequest.Builder q = operation(plan);
        PlanDefaults usual = InheritedDefaults.of(q, defaults)
                .orOnFailure(plan.usualFailurePolicy().then());
        CreatePlanRequest all = RequestOptions.write(plan.options());
        for (PlanOption option : PlanKind.of(q).options()) {
            // The others, such as the canaries, stay as the operator gave them.
            boolean alwaysHasValue = option.builtInDefault().isPresent() || option == PlanOption.ON_FAILURE;
            List<String> implied =
                    usual.value(option).or(option::builtInDefault).stream().toList();
            if (!alwaysHasValue || !option.get(all).equals(implied)) {
                option.copy(all, q);
            }
        }
        return q.setNoCanary(
                usual.canaries().isPresent() && !plan.options().canaries().any());
    }

    /** Only the cluster and the times of the health gates, which suit any operation. */
    public static CreatePlanRequest.Builder gates(Plan plan) {
        CreatePlanRequest.Builder q = CreatePlanRequest.newBuilder().setCluster(plan.cluster());
        CreatePlanRequest all = RequestOptions.write(plan.options());
        Stream.of(
                        PlanOption.GATE_WAIT,
                        PlanOption.STABLE,
                        PlanOption.GATE_RETRY,
                        PlanOption.GATE_EVERY,
                        PlanOption.BETWEEN_STABLE)
                .forEach(option -> option.copy(all, q));
        return q;
    }

    private static CreatePlanRequest.Builder operation(Plan plan) {
        if (plan.operation().spansAllClusters()) {
            int parallel = plan.batches().stream()
                    .filter(b -> b.has(Phase.INSTALL))
                    .mapToInt(b -> b.lanes().size())
                    .max()
                    .orElse(0);
            return CreatePlanRequest.newBuilder()
                    .setTo(plan.to().text())
                    .setSelfUpgrade(SelfUpgradeChoice.newBuilder().setParallel(parallel));
        }
        CreatePlanRequest.Builder q = CreatePlanRequest.newBuilder().setCluster(plan.cluster());
        boolean discards = plan.options().restores() == RestorePolicy.DISCARD;
        if (plan.rollbackOf().isPresent()) {
            return q.setRollbackOf(plan.rollbackOf().get())
                    .setFromBackups(BackupRollbackPlanner.made(plan))
                    .setNoBackup(discards)
                    .setAcceptLoss(plan.hops().stream()
                            .flatMap(hop -> hop.rollbackOf().stream())
                            .anyMatch(RollbackSource::restores));
        } else if (plan.rejoins()) {
            return q.addAllRejoin(plan.hops().get(0).detached()).setAcceptLoss(true);
        } else if (plan.operation() instanceof Operation.Restore restore) {
            return q.setRestoreNode(restore.node())
                    .setRestoreBackup(restore.backup())
                    .setAcceptLoss(true)
                    .setNoBackup(discards);
        } else if (plan.operation() instanceof Patch patch) {
            return q.setPatch(PatchChoice.newBuilder()
                    .setSecurityOnly(patch.securityOnly())
                    .setReboot(
                            patch.reboot() == Patch.Reboot.WHEN_NEEDED
                                    ? ""
                                    : patch.reboot().label()));
        } else if (plan.operation() instanceof Reload reload) {
            return q.setReload(ModuleChoice.newBuilder()
                    .addAllNames(reload.names())
                    .setArtifact(reload.artifact().map(a -> a.sha256()).orElse("")));
        } else if (plan.operation() instanceof Reconfiguration r) {
            return q.setReconfigure(
                    ConfigurationChoice.newBuilder().setRestart(r.restart()).setLastGood(r.lastGood()));
        } else if (plan.operation() instanceof Operation.Backup) {
            return q.setBackup(true);
        } else if (plan.operation() instanceof Operation.Restart) {
            return q.setRestart(true);
        }
        return q.setTo(plan.to().text())
                .setAllowDowngrade(plan.to().compareTo(plan.from()) < 0)
                .putAllAssume(plan.evidence().assumed())
                .setOverrideNotes(plan.evidence().override())
                .setAgain(plan.evidence().again());
    }
}

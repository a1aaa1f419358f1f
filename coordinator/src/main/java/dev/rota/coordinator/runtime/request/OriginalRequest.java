package dev.rota.coordinator.runtime.request;

import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.plan.rollback.BackupRollbackPlanner;
import dev.rota.internal.CommandDefinition;
import dev.rota.wire.operator.v1.ConfigurationChoice;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.PatchChoice;
import dev.rota.wire.operator.v1.SelfUpgradeChoice;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Derives from a plan the request that makes it again. */
public final class OriginalRequest {
    private OriginalRequest() {}

    /** The operation with the options that differ from the defaults. Repairs and finalizations have no such request. */
    public static CreatePlanRequest.Builder of(Plan plan, PlanDefaults defaults) {
        RolloutOptions o = plan.options();
        if (plan.operation().spansAllClusters()) {
            int parallel = plan.batches().stream()
                    .filter(b -> b.has(Phase.INSTALL))
                    .mapToInt(b -> b.lanes().size())
                    .max()
                    .orElse(0);
            return CreatePlanRequest.newBuilder()
                    .setTo(plan.to().text())
                    .addAllNodes(o.selection().only())
                    .addAllExclude(o.selection().excluded())
                    .setSelfUpgrade(SelfUpgradeChoice.newBuilder().setParallel(parallel));
        }
        CreatePlanRequest.Builder q = gates(plan)
                .setMode(o.mode().map(Mode::label).orElse(""))
                .addAllNodes(o.selection().only())
                .addAllExclude(o.selection().excluded())
                .setCanaryCount(o.canaries().nodes().isEmpty() ? o.canaries().count() : 0)
                .addAllCanaries(o.canaries().nodes())
                .setPauseAfterCanary(o.canaries().pauseAfter())
                .setImage(o.image());
        q.setBeforeTurn(command(Phase.BEFORE_TURN, o, defaults))
                .setWhileStopped(command(Phase.WHILE_STOPPED, o, defaults))
                .setAfterTurn(command(Phase.AFTER_TURN, o, defaults));
        q.setNoCanary(defaults.canaries().isPresent()
                && !o.canaries().any()
                && !plan.operation().recovers());
        if (plan.reload().isEmpty() && !(plan.operation() instanceof Operation.Restore)) {
            bound(o.maxUnavailable(), defaults.maxUnavailable(), q::setMaxUnavailable, q::setMaxUnavailablePercent);
            bound(o.minServing(), defaults.minServing(), q::setMinServing, q::setMinServingPercent);
            q.setNoRetries(o.failure().retries() == 0 && defaults.retries().orElse(0) > 0);
        }
        FailurePolicy usual = plan.usualFailurePolicy();
        changed(
                        o.failure().then(),
                        defaults.onFailure()
                                .filter(any -> !plan.operation().recovers())
                                .orElse(usual.then()))
                .filter(FailurePolicy.Then::isOption)
                .ifPresent(then -> q.getFailureBuilder().setThen(then.label()));
        changed(o.failure().retries(), 0).ifPresent(n -> q.getFailureBuilder().setRetries(n));
        time(
                changed(o.failure().backoff(), usual.backoff()),
                ms -> q.getFailureBuilder().setBackoffMs(ms));
        time(changed(o.mixedLimit(), RolloutOptions.DEFAULT_MIXED_LIMIT), q::setMixedLimitMs);
        time(changed(o.monitoring().blockedLimit(), MonitoringPolicy.BLOCKED_LIMIT), q::setBlockedLimitMs);
        time(o.monitoring().budget().downtime(), q::setDowntimeBudgetMs);
        o.monitoring().budget().failedProbes().ifPresent(n -> q.setFailedProbesBudget(n.intValue()));
        o.binding()
                .ifPresent(b -> q.setInWindow(b.window().isEmpty() ? "any" : b.window())
                        .setAtClose(changed(b.atClose(), WindowBinding.AtClose.FINISH)
                                .map(WindowBinding.AtClose::label)
                                .orElse("")));
        changed(o.deferFinalize(), defaults.deferFinalize() && plan.operation() instanceof Operation.Upgrade)
                .ifPresent(q::setDeferFinalize);
        changed(o.watchDrained(), defaults.watchDrained()).ifPresent(q::setWatchDrained);
        return operation(plan, q);
    }

    /** Only the cluster and the times of the health gates, which suit any operation. */
    public static CreatePlanRequest.Builder gates(Plan plan) {
        CreatePlanRequest.Builder q = CreatePlanRequest.newBuilder().setCluster(plan.cluster());
        RolloutOptions.GateOverrides gate = plan.options().gate();
        time(gate.initial(), q::setGateWaitMs);
        time(gate.stable(), q::setGateStableMs);
        time(gate.retry(), q::setGateRetryMs);
        time(gate.every(), q::setGateEveryMs);
        time(plan.monitoringPolicy().between(), q::setBetweenStableMs);
        return q;
    }

    private static CreatePlanRequest.Builder operation(Plan plan, CreatePlanRequest.Builder q) {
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
                    .setReboot(changed(patch.reboot(), Patch.Reboot.WHEN_NEEDED)
                            .map(Patch.Reboot::label)
                            .orElse("")));
        } else if (plan.operation() instanceof Reload reload) {
            return q.setReload(ModuleChoice.newBuilder()
                    .addAllNames(reload.names())
                    .setArtifact(reload.artifact().map(a -> a.sha256()).orElse("")));
        } else if (plan.operation() instanceof Reconfiguration r) {
            return q.setReconfigure(
                    ConfigurationChoice.newBuilder().setRestart(r.restart()).setLastGood(r.lastGood()));
        } else if (plan.operation() instanceof Operation.Backup) {
            return q.setBackup(true).clearMode().clearFailure();
        } else if (plan.operation() instanceof Operation.Restart) {
            return q.setRestart(true);
        }
        return q.setTo(plan.to().text())
                .setAllowDowngrade(plan.to().compareTo(plan.from()) < 0)
                .putAllAssume(plan.evidence().assumed())
                .setOverrideNotes(plan.evidence().override())
                .setAgain(plan.evidence().again());
    }

    private static String command(Phase phase, RolloutOptions options, PlanDefaults defaults) {
        return changed(options.commands().name(phase), defaults.commands().name(phase))
                .map(name -> name.isEmpty() ? CommandDefinition.NONE : name)
                .orElse("");
    }

    private static void bound(
            CountOrPercent value, Optional<CountOrPercent> usual, IntConsumer count, IntConsumer percent) {
        changed(value, usual.orElse(CountOrPercent.ONE))
                .ifPresent(v -> (v.percent() ? percent : count).accept(v.value()));
    }

    private static <T> Optional<T> changed(T value, T usual) {
        return Optional.of(value).filter(v -> !v.equals(usual));
    }

    private static void time(Optional<Duration> value, IntConsumer milliseconds) {
        value.ifPresent(d -> milliseconds.accept((int) d.toMillis()));
    }
}

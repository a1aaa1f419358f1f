package dev.rota.coordinator.service.request;

import dev.rota.contract.OperationKind;
import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions.GateOverrides;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.Optional;

/** Selects the cluster defaults that a request inherits: those that it does not set itself and that suit its operation. */
public final class InheritedDefaults {
    private InheritedDefaults() {}

    /** The part of {@code stored} that applies to the request. */
    public static PlanDefaults of(CreatePlanRequest q, PlanDefaults configured) {
        // A backup that fails must not leave the service stopped.
        PlanDefaults stored = q.getBackup() ? configured.orOnFailure(FailurePolicy.Then.ROLLBACK_NODE) : configured;
        OperationKind kind = PlanRequests.kinds(q).get(0);
        // The operations that scripts can run are those that an operator chooses freely; the others recover from a
        // failure.
        boolean routine = kind.scriptable() && !q.getReconfigure().getLastGood();
        boolean takesTurns =
                kind != OperationKind.RELOAD && kind != OperationKind.RESTORE && kind != OperationKind.BACKUP;
        GateOverrides gate = stored.gate();
        return new PlanDefaults(
                // A default must not refuse a rollback that needs a full stop.
                when(takesTurns && q.getMode().isEmpty(), stored.mode())
                        .filter(mode -> routine || mode == Mode.FULL_STOP),
                when(
                        takesTurns && q.getMaxUnavailable() == 0 && q.getMaxUnavailablePercent() == 0,
                        stored.maxUnavailable()),
                when(takesTurns && q.getMinServing() == 0 && q.getMinServingPercent() == 0, stored.minServing()),
                when(
                        routine
                                && !q.getBackup()
                                && q.getCanaryCount() == 0
                                && q.getCanariesCount() == 0
                                && !q.getNoCanary(),
                        stored.canaries()),
                new GateOverrides(
                        when(!q.hasGateWaitMs(), gate.initial()),
                        when(!q.hasGateStableMs(), gate.stable()),
                        when(!q.hasGateRetryMs(), gate.retry()),
                        when(!q.hasGateEveryMs(), gate.every())),
                when(routine && q.getFailure().getThen().isEmpty(), stored.onFailure()),
                when(takesTurns && q.getFailure().getRetries() == 0 && !q.getNoRetries(), stored.retries()),
                when(takesTurns && q.getFailure().getBackoffMs() == 0, stored.retryBackoff()),
                kind == OperationKind.UPGRADE && !q.hasDeferFinalize() && stored.deferFinalize(),
                !q.hasWatchDrained() && stored.watchDrained(),
                stored.commands().only(phase -> inheritsCommand(q, phase, routine)));
    }

    /** A recovery keeps the commands that surround a turn, which may redirect its traffic, but does no maintenance on a stopped node. */
    private static boolean inheritsCommand(CreatePlanRequest q, Phase phase, boolean routine) {
        boolean given = !OptionRequests.givenCommands(q).name(phase).isEmpty();
        return !given && (phase != Phase.WHILE_STOPPED || (routine && !q.hasReload() && !q.getBackup()));
    }

    private static <T> Optional<T> when(boolean inherited, Optional<T> value) {
        return inherited ? value : Optional.empty();
    }
}

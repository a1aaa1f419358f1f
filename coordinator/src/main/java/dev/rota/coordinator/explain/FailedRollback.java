package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.Optional;
import java.util.Set;

/** Recognizes that a rollback kept a node's data and the old release has failed on it. The data may be the cause. */
public final class FailedRollback {
    private static final Set<Phase> USES_DATA = Set.of(Phase.START, Phase.JOIN, Phase.VERIFY);

    private FailedRollback() {}

    /** Describes the node's failure. */
    public static Optional<String> advice(RolloutState s, String node) {
        Plan plan = s.plan();
        boolean planned = plan.operation() instanceof Operation.Rollback
                && plan.to().compareTo(plan.from()) < 0
                && !plan.restoresBackups();
        boolean inTurn = plan.operation() instanceof Operation.Upgrade && !s.begun(node, Phase.RESTORE);
        return s.historyOf(node).stream()
                .filter(r -> USES_DATA.contains(r.phase()) && !r.undo())
                .reduce((earlier, later) -> later)
                .filter(r -> failed(r) && (r.back() ? inTurn : planned))
                .map(r -> {
                    Version old = r.back() ? s.hop().from() : s.hop().to();
                    return "the rollback has failed on " + node + ", perhaps because " + old
                            + " cannot use the current data";
                });
    }

    /** Describes an aborted rollback that had started to install releases or restore backups. */
    public static Optional<String> unfinishedRestore(RolloutState s) {
        Plan plan = s.plan();
        return plan.rollbackOf()
                .filter(id -> plan.restoresBackups()
                        && s.status() instanceof RolloutStatus.Aborted
                        && s.nodes().keySet().stream()
                                .anyMatch(n -> s.attempts(n, Phase.INSTALL) + s.attempts(n, Phase.RESTORE) > 0))
                .map(id -> "rollout " + s.id() + " did not finish restoring the backups");
    }

    private static boolean failed(StepRecord r) {
        return (r.outcome() == Outcome.FAILED || r.outcome() == Outcome.TIMED_OUT)
                && !r.unknown()
                && !r.gate().equals(Optional.of(GatePurpose.JOIN));
    }
}

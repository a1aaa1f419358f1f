package dev.rota.coordinator.explain;

import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import java.util.Arrays;
import java.util.Optional;

/** Says in one line what an operator must do before retrying a held rollout. */
final class HoldRemedy {
    /** For a code that only a newer coordinator knows. */
    private static final String GENERAL = "fix the cause, then retry";

    private static final String UNDO = "only if you have undone the change, also in the data: check again";

    private HoldRemedy() {}

    static String of(RolloutState s, Held h) {
        return Arrays.stream(HoldCode.values())
                .filter(h::is)
                .findFirst()
                .map(code -> of(s, h, code))
                .orElse(GENERAL);
    }

    private static String of(RolloutState s, Held h, HoldCode code) {
        String logs = " (rota logs " + s.id() + ")";
        return switch (code) {
            case STEP_FAILED -> "fix the cause on " + executor(s, h) + logs + ", then retry the step";
            case STEP_TIMED_OUT -> "find what is slow or hanging on " + executor(s, h) + logs + ", then retry the step";
            case STEP_REFUSED -> "fix what the agent of " + executor(s, h) + " reports, then retry the step";
            case BACKUP_UNVERIFIED ->
                "check that the recipe's backup uses 'archive', then retry or adopt a corrected recipe";
            case BACKUP_UNREADABLE -> "check the disk and the backup's permissions on " + h.node() + ", then retry";
            case BACKUP_MISSING -> "copy the backup to " + h.node() + ", then retry";
            case BACKUP_CHANGED -> "replace the backup on " + h.node() + " with an intact copy, then retry";
            case AGENT_SILENT -> silent(s, h);
            case JOB_LOST ->
                "check on " + executor(s, h)
                        + " that the step is no longer running and may be repeated, then run it again";
            case NODE_UNHEALTHY ->
                "bring " + h.faulty().stream().findFirst().orElse("the failing node")
                        + " back into service, then retry";
            case MEMBERS_DISAGREE -> "repair the cluster's membership with the product's own commands, then retry";
            case REPLICAS_DIFFER -> "let replication finish or repair it, then retry";
            case VERSION_WRONG, ARTIFACT_WRONG ->
                OutsideChanges.outdatedPlan(s)
                        ? UNDO
                        : "check which installation the node's service starts, then retry";
            case NODE_RESTARTED ->
                "drain and stop the product on " + String.join(", ", h.faulty()) + " manually, then retry";
            case DATA_CHANGED -> UNDO;
            case NO_SLOT -> "bring the other nodes back into service, then retry";
            case NO_PEER -> "bring another node back into service, then retry";
            case QUORUM ->
                h.faulty().isEmpty()
                        ? "start the members that are down, or remove dead ones from the product, then retry"
                        : "bring " + String.join(", ", h.faulty()) + " back into service, then retry";
            case NOT_OK_TO_STOP ->
                "wait until the product can spare " + h.node() + ", or fix what it reports, then retry";
            case PROBE_FAILS -> "check the service and the probe's target, then retry";
            case BLOCKED -> "clear what the blocker reports, then retry";
            case METRICS_FAILED -> "check the service and Prometheus, then observe and evaluate again";
            case SMOKE_FAILED -> "fix the cause (see 'rota doctor " + s.plan().cluster() + "'), then test again";
            case SAFETY_RULE -> "remove the cause, then retry; otherwise roll back or abort";
            case BUDGET_EXCEEDED -> "review 'rota rollouts report " + s.id() + "', then continue with a fresh budget";
            case WINDOW_CLOSED -> "finish the turn of " + h.node() + " despite the closed window or freeze";
        };
    }

    private static String silent(RolloutState s, Held h) {
        if (UnknownSteps.completed(s, h.node())) {
            return "continue with the next step; the finished one is not repeated";
        }
        String node = h.faulty().stream()
                .findFirst()
                .or(() -> lastStep(s, h).filter(StepRecord::unknown).map(StepRecord::executor))
                .orElse("the silent node");
        return "start rota-agent on " + node + " or run 'rota-agent check' there, then retry";
    }

    /** The node whose agent ran the failed step. */
    private static String executor(RolloutState s, Held h) {
        return lastStep(s, h).map(StepRecord::executor).orElse(h.node());
    }

    private static Optional<StepRecord> lastStep(RolloutState s, Held h) {
        return s.history().stream()
                .filter(step -> step.node().equals(h.node()) && step.phase() == h.phase())
                .reduce((earlier, later) -> later);
    }
}

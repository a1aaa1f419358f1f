package dev.rota.coordinator.explain;

import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import java.util.Arrays;
import java.util.Optional;

/** What an operator must do before retrying a held rollout, if anything, and what the retry does. */
public record HoldRemedy(String first, String then) {
    /** For a code that only a newer coordinator knows. */
    private static final HoldRemedy GENERAL = new HoldRemedy("fix the cause", "retry");

    private static final HoldRemedy UNDO = new HoldRemedy("undo the change, also in the data", "check again");

    String sentence() {
        return first.isEmpty() ? then : first + ", then " + then;
    }

    public static HoldRemedy of(RolloutState s, Held h) {
        return Arrays.stream(HoldCode.values())
                .filter(h::is)
                .findFirst()
                .map(code -> of(s, h, code))
                .orElse(GENERAL);
    }

    private static HoldRemedy of(RolloutState s, Held h, HoldCode code) {
        String logs = " (rota logs " + s.id() + ")";
        return switch (code) {
            case STEP_FAILED -> new HoldRemedy("fix the cause on " + executor(s, h) + logs, "retry the step");
            case STEP_TIMED_OUT ->
                new HoldRemedy("find what is slow or hanging on " + executor(s, h) + logs, "retry the step");
            case STEP_REFUSED ->
                new HoldRemedy("fix what the agent of " + executor(s, h) + " reports", "retry the step");
            case BACKUP_UNVERIFIED ->
                new HoldRemedy("check that the recipe's backup uses 'archive'", "retry or adopt a corrected recipe");
            case BACKUP_UNREADABLE ->
                new HoldRemedy("check the disk and the backup's permissions on " + h.node(), "retry");
            case BACKUP_MISSING -> new HoldRemedy("copy the backup to " + h.node(), "retry");
            case BACKUP_CHANGED ->
                new HoldRemedy(
                        "replace the backup on " + h.node()
                                + " with an intact copy (without one, 'rota rollback' looks for another backup)",
                        "retry");
            case AGENT_SILENT -> silent(s, h);
            case JOB_LOST ->
                new HoldRemedy(
                        "check on " + executor(s, h) + " that the step is no longer running and may be repeated",
                        "run it again");
            case NODE_UNHEALTHY ->
                new HoldRemedy(
                        "bring " + h.faulty().stream().findFirst().orElse("the failing node") + " back into service",
                        "retry");
            case MEMBERS_DISAGREE ->
                new HoldRemedy("repair the cluster's membership with the product's own commands", "retry");
            case REPLICAS_DIFFER -> new HoldRemedy("let replication finish or repair it", "retry");
            case VERSION_WRONG, ARTIFACT_WRONG ->
                OutsideChanges.outdatedPlan(s)
                        ? UNDO
                        : new HoldRemedy("check which installation the node's service starts", "retry");
            case NODE_RESTARTED ->
                new HoldRemedy("drain and stop the product on " + String.join(", ", h.faulty()) + " manually", "retry");
            case DATA_CHANGED -> UNDO;
            case CONFIGURATION_CHANGED -> new HoldRemedy("put the planned files back on " + h.node(), "check again");
            case NO_SLOT -> new HoldRemedy("bring the other nodes back into service", "retry");
            case NO_PEER -> new HoldRemedy("bring another node back into service", "retry");
            case QUORUM ->
                h.faulty().isEmpty()
                        ? new HoldRemedy(
                                "start the members that are down, or remove dead ones from the product", "retry")
                        : new HoldRemedy("bring " + String.join(", ", h.faulty()) + " back into service", "retry");
            case NOT_OK_TO_STOP ->
                new HoldRemedy("wait until the product can spare " + h.node() + ", or fix what it reports", "retry");
            case PROBE_FAILS -> new HoldRemedy("check the service and the probe's target", "retry");
            case BLOCKED -> new HoldRemedy("clear what the blocker reports", "retry");
            case METRICS_FAILED -> new HoldRemedy("check the service and Prometheus", "observe and evaluate again");
            case SMOKE_FAILED ->
                new HoldRemedy("fix the cause (see 'rota doctor " + s.plan().cluster() + "')", "test again");
            case CENSUS_DIFFERS -> new HoldRemedy("bring back or create what is missing", "compare again");
            case SAFETY_RULE -> new HoldRemedy("remove the cause", "retry; otherwise roll back or abort");
            case BUDGET_EXCEEDED ->
                new HoldRemedy("review 'rota rollouts report " + s.id() + "'", "continue with a fresh budget");
            case WINDOW_CLOSED ->
                new HoldRemedy("", "finish the turn of " + h.node() + " despite the closed window or freeze");
        };
    }

    private static HoldRemedy silent(RolloutState s, Held h) {
        if (UnknownSteps.completed(s, h.node())) {
            return new HoldRemedy("", "continue with the next step; the finished one is not repeated");
        }
        String node = h.faulty().stream()
                .findFirst()
                .or(() -> lastStep(s, h).filter(StepRecord::unknown).map(StepRecord::executor))
                .orElse("the silent node");
        return new HoldRemedy("start rota-agent on " + node + " or run 'rota-agent check' there", "retry");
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

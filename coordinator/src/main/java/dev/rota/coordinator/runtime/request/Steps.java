package dev.rota.coordinator.runtime.request;

import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.plan.data.DataQuestions;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.RolloutControl;
import java.util.List;

/** Builds the steps of remedies, each with its command line. */
public final class Steps {
    /** Stands for a reason that the operator must give. */
    public static final String REASON = "TEXT";

    private Steps() {}

    public static RemedyStep control(ControlCommand command, String rollout) {
        RemedyStep.Builder step = step(command.line(rollout));
        String reason = command.needsReason() ? REASON : "";
        boolean noBackup = command == ControlCommand.RETRY_NO_BACKUP;
        if (command == ControlCommand.ADOPT_RECIPE) {
            step.getAdoptRecipeBuilder().setRollout(rollout).setReason(reason);
        } else {
            step.getControlBuilder()
                    .setRollout(rollout)
                    .setReason(reason)
                    .setNoBackup(noBackup)
                    .setControl(RolloutControl.valueOf(
                            "ROLLOUT_CONTROL_" + (noBackup ? ControlCommand.RETRY : command).name()));
        }
        return step.build();
    }

    public static RemedyStep follow(String rollout) {
        return step("rota rollouts watch " + rollout)
                .setFollow(GetRolloutRequest.newBuilder().setRollout(rollout))
                .build();
    }

    public static RemedyStep plan(CreatePlanRequest request) {
        return step(CommandLines.plan(request)).setPlan(request).build();
    }

    public static RemedyStep prepare(CreatePlanRequest request) {
        return step(CommandLines.plan(request)).setPrepare(request).build();
    }

    public static RemedyStep apply(Plan plan) {
        return step("rota apply " + plan.shortId() + " --wait")
                .setApply(ApplyPlanRequest.newBuilder().setPlanId(plan.id()))
                .build();
    }

    public static RemedyStep repair(String cluster) {
        return step("rota doctor " + cluster + " --fix")
                .setRepair(RepairRequest.newBuilder().setCluster(cluster))
                .build();
    }

    public static RemedyStep finalizeUpgrade(String rollout) {
        return step("rota rollouts finalize " + rollout)
                .setFinalize(FinalizeRolloutRequest.newBuilder().setRollout(rollout))
                .build();
    }

    /** {@code data} is empty if nothing is said about the data. */
    public static RemedyStep accept(String subject, String data, boolean finalized) {
        return step(DataQuestions.command(subject, data, finalized))
                .setAccept(AcceptNodesRequest.newBuilder()
                        .setSubject(subject)
                        .setData(data)
                        .setFinalized(finalized)
                        .setReason(REASON))
                .build();
    }

    /** The step that makes a plan again, with its options. */
    public static RemedyStep replan(Plan plan, PlanDefaults defaults) {
        if (plan.operation().onlyCompensates()) {
            return repair(plan.cluster());
        }
        return plan.operation() instanceof Operation.Finalize
                ? finalizeUpgrade(plan.cluster())
                : plan(OriginalRequest.of(plan, defaults).build());
    }

    /** The command for the nodes that a successful rollout has left out. A restart of named nodes leaves no work. */
    public static String completion(RolloutState r, List<String> remaining, PlanDefaults defaults) {
        Plan plan = r.plan();
        boolean skipped = remaining.stream().anyMatch(r::leftOut);
        if (plan.rollbackOf().isPresent()) {
            return skipped ? "rota recover " + plan.cluster() : "";
        }
        CreatePlanRequest.Builder q = OriginalRequest.of(plan, defaults);
        boolean named = q.getNodesCount() > 0;
        q.clearNodes().clearExclude().clearCanaries().clearCanaryCount().clearPauseAfterCanary();
        List<String> done = plan.members().stream()
                .map(Plan.Member::node)
                .filter(node -> !remaining.contains(node))
                .toList();
        return switch (plan.operation().kind()) {
            case UPGRADE -> CommandLines.upgrade(q.build());
            case RECONFIGURE ->
                skipped
                        ? CommandLines.plan(q.addAllNodes(
                                        remaining.stream().filter(r::leftOut).toList())
                                .build())
                        : "";
            case SELF_UPGRADE, BACKUP -> CommandLines.plan(q.build());
            case RELOAD ->
                CommandLines.plan(q.setReload(ModuleChoice.newBuilder().setRollout(r.id()))
                        .build());
            case RESTART, PATCH -> {
                if (named && q.getRestart()) {
                    q.addAllNodes(remaining.stream().filter(r::leftOut).toList());
                    yield skipped ? CommandLines.plan(q.build()) : "";
                }
                yield CommandLines.plan((done.isEmpty() || remaining.size() <= done.size()
                                ? q.addAllNodes(remaining)
                                : q.addAllExclude(done))
                        .build());
            }
            case ROLLBACK, RESTORE, REPAIR, FINALIZE -> "";
        };
    }

    private static RemedyStep.Builder step(String command) {
        return RemedyStep.newBuilder().setCommand(command);
    }
}

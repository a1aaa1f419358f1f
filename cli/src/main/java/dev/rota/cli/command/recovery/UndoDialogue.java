package dev.rota.cli.command.recovery;

import com.google.protobuf.util.Timestamps;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.cli.view.rollout.RecoveryView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.Rollout;
import java.util.HashSet;
import java.util.Set;

/** The part of {@code rota rollback} that undoes a reload or a reconfiguration. */
record UndoDialogue(RecoveryCommand command, CommandContext context, OperatorClient client, boolean dryRun) {
    private static final Set<String> UNDOABLE = Set.of("reload", "reconfigure");

    /** Undoes the cluster's last change. It asks once, and again only for a step that costs more than the first. */
    ExitCode last(Recovery first) throws InterruptedException {
        String change = first.getLaterChange();
        RemedyRunner runner = command.runner(client, "");
        Set<Remedy> taken = new HashSet<>();
        Recovery advice = first;
        for (;
                advice.getLaterChange().equals(change) && !advice.getUndone();
                advice = client.recovery(command.cluster)) {
            Remedy way = advice.getUndo();
            show(advice);
            if (!advice.hasUndo()) {
                throw noWay(advice);
            } else if (dryRun) {
                return ExitCode.DONE;
            } else if (!command.mayTake(way, taken, command.cluster + " still has " + change)) {
                return ExitCode.HELD;
            } else if (taken.size() == 1
                    || way.hasPrecondition()
                    || way.getDowntime().equals("full-stop")) {
                command.confirm("Undo " + change + "?");
            }
            ExitCode result = runner.run(way);
            if (result != ExitCode.DONE) {
                return result;
            }
        }
        requireNoNewerChange(advice, change);
        Recovery last = advice;
        command.show(last, page -> RecoveryView.undone(last, change, page));
        return dryRun ? ExitCode.DONE : RecoveryCommand.serving(last);
    }

    /** Undoes a change that others have followed, if the planner accepts that. */
    ExitCode earlier(String id) throws InterruptedException {
        Rollout change = client.rollout(id);
        if (!change.getId().equals(id) || !change.getCluster().equals(command.cluster)) {
            throw CommandFailure.of(
                    ExitCode.NOT_FOUND,
                    command.cluster + " has no rollout " + id,
                    "list them with: rota rollouts list");
        } else if (!change.getRollbackOf().isEmpty()) {
            throw CommandFailure.refused(
                    RefusalCode.NOTHING_TO_TAKE_BACK.name(),
                    id + " is itself the rollback of " + change.getRollbackOf());
        } else if (change.getOperation().equals("upgrade")) {
            throw CommandFailure.refused(
                            RefusalCode.ROLLOUT_TOO_OLD.name(), id + " is not the last upgrade of " + command.cluster)
                    .hint("to see the last change, run: rota rollback " + command.cluster + " --dry-run");
        } else if (!UNDOABLE.contains(change.getOperation())) {
            throw CommandFailure.refused(
                    RefusalCode.NOTHING_TO_TAKE_BACK.name(),
                    id + " is a " + change.getOperation()
                            + "; only an upgrade, a reload or a reconfiguration can be undone");
        }
        Plan plan = client.createPlan(CreatePlanRequest.newBuilder()
                .setRequestId(context.requestId())
                .setCluster(command.cluster)
                .setRollbackOf(id)
                .setDryRun(dryRun)
                .build());
        if (dryRun || !context.json()) {
            context.show(client, plan, (shown, page) -> PlanView.preview(shown, page, false));
        }
        if (dryRun) {
            return ExitCode.DONE;
        }
        command.confirm("Undo " + id + "?");
        return command.runner(client, "").apply(plan);
    }

    /** A change that ended before it reached a node is no longer the last one either, and needs no undo. */
    private void requireNoNewerChange(Recovery advice, String change) {
        String now = advice.getLaterChange().isEmpty() ? advice.getUpgrade() : advice.getLaterChange();
        if (!now.isEmpty()
                && !now.equals(change)
                && Timestamps.compare(
                                client.rollout(now).getStartedAt(),
                                client.rollout(change).getStartedAt())
                        > 0) {
            throw CommandFailure.refused(RefusalCode.NOT_NOW.name(), "the rollout " + now + " has begun meanwhile");
        }
    }

    private void show(Recovery advice) {
        command.show(advice, page -> RecoveryView.undo(advice, page));
    }

    private CommandFailure noWay(Recovery advice) {
        CommandFailure none = advice.hasUndoObstacle()
                ? CommandFailure.refused(
                        advice.getUndoObstacle().getCode(),
                        advice.getLaterChange() + " cannot be undone: "
                                + advice.getUndoObstacle().getSentence())
                : CommandFailure.refused(
                        RefusalCode.NO_WAY_BACK.name(), advice.getLaterChange() + " cannot be undone now");
        return advice.getRollbacksCount() > 0 ? none.hint(RecoveryView.downgrade(advice)) : none;
    }
}

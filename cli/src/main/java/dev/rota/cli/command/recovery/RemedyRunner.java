package dev.rota.cli.command.recovery;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.DoctorView;
import dev.rota.cli.view.admin.NodesView;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.FollowRemedyRequest;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RemediesGrpc;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.RemedyResult;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * Has the coordinator take a remedy, and follows the work of each step.
 *
 * @param question with one, a restore asks when it is prepared, so that the service closes directly after the answer
 */
record RemedyRunner(
        CommandContext context,
        OperatorClient client,
        TakeRemedyRequest consent,
        Optional<RemedyRunner.Question> question) {
    /** The coordinator surveys the nodes twice before the first step, and a repair does so again. */
    private static final Duration TO_BEGIN = Duration.ofMinutes(3);

    private static final Duration LONG_POLL = Duration.ofSeconds(10);

    /** Asks the operator, and fails unless the answer is yes. */
    interface Question {
        void confirm(String text) throws InterruptedException;
    }

    /** Whether nothing is changed before the restore's own question, which can then be the only one. */
    static boolean onlyRestores(Remedy remedy) {
        return !remedy.hasPrecondition()
                && remedy.getStepsCount() == 1
                && remedy.getSteps(0).getPlan().getAcceptLoss();
    }

    /** Runs a remedy that {@link #onlyRestores}, and that the operator has not confirmed yet. */
    ExitCode runUnconfirmed(Remedy remedy) throws InterruptedException {
        Plan plan = client.createPlan(remedy.getSteps(0).getPlan().toBuilder()
                .setRequestId(context.requestId())
                .setPauseWhenPrepared(true)
                .build());
        if (plan.getPausesBeforeCount() == 0) {
            question.orElseThrow().confirm(restoreQuestion(plan.getCluster(), plan.getTo()));
        }
        return apply(plan);
    }

    ExitCode apply(Plan plan) throws InterruptedException {
        return follow(client.call(
                OperatorGrpc.getApplyPlanMethod(),
                ApplyPlanRequest.newBuilder()
                        .setRequestId(context.requestId())
                        .setPlanId(plan.getId())
                        .build()));
    }

    /** Returns {@code DONE} if every step did its work, which includes a rollout that rolled itself back. */
    ExitCode run(Remedy remedy) throws InterruptedException {
        TakeRemedyRequest q = consent.toBuilder()
                .setRequestId(context.requestId())
                .setRemedy(remedy)
                .setAttended(question.isPresent())
                .build();
        RemedyProgress progress = client.call(RemediesGrpc.getTakeRemedyMethod(), q, TO_BEGIN);
        boolean workIsDone = false;
        for (int known = 0; ; progress = next(q, known)) {
            for (; known < progress.getResultsCount(); known++) {
                RemedyResult step = progress.getResults(known);
                ExitCode result = show(step);
                if (result != ExitCode.DONE) {
                    return result;
                }
                workIsDone = !step.hasStopping();
            }
            if (progress.getState() != RemedyProgress.State.STATE_RUNNING) {
                // The coordinator also stops at a prepared restore, which has then been continued from here.
                return progress.getState() == RemedyProgress.State.STATE_STOPPED && !workIsDone
                        ? ExitCode.HELD
                        : ExitCode.DONE;
            }
        }
    }

    /** A new leader does not know the remedy. Its advice then says what is left. */
    private RemedyProgress next(TakeRemedyRequest q, int known) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return client.call(
                    RemediesGrpc.getFollowRemedyMethod(),
                    FollowRemedyRequest.newBuilder()
                            .setCluster(q.getCluster())
                            .setId(q.getRequestId())
                            .setKnown(known)
                            .build(),
                    LONG_POLL);
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return RemedyProgress.newBuilder()
                    .setState(RemedyProgress.State.STATE_UNFINISHED)
                    .build();
        }
    }

    private ExitCode show(RemedyResult step) throws InterruptedException {
        Page page = context.console().page();
        if (step.hasWorking()) {
            return follow(step.getWorking());
        } else if (step.hasRepair()) {
            print(DoctorView.repaired(step.getRepair(), page));
            return step.getRepair().hasRollout() ? follow(step.getRepair().getRollout()) : ExitCode.HELD;
        } else if (step.hasStopping()) {
            report(step.getStopping());
        } else if (step.hasAccepted()) {
            print(NodesView.text(step.getAccepted(), page));
        } else if (!context.json()) {
            context.show(client, step.getStored(), (plan, room) -> PlanView.preview(plan, room, false));
        }
        return ExitCode.DONE;
    }

    private ExitCode follow(Rollout rollout) throws InterruptedException {
        ExitCode result = context.follow(client, rollout, true, this::asksAbout);
        print("\n");
        if (result != ExitCode.ROLLOUT_FAILED && result != ExitCode.HELD) {
            return result;
        }
        Rollout now = client.rollout(rollout.getId());
        if (asksAbout(now.getHold())) {
            return follow(confirmRestore(now));
        }
        return now.getState().equals("rolled-back") ? ExitCode.DONE : result;
    }

    private boolean asksAbout(Hold hold) {
        return question.isPresent() && hold.getCode().equals("RESTORE_PREPARED");
    }

    private Rollout confirmRestore(Rollout prepared) throws InterruptedException {
        print("The backups are readable, and the nodes are prepared. Clients can still write.\n");
        try {
            question.orElseThrow().confirm(restoreQuestion(prepared.getCluster(), prepared.getTo()));
        } catch (CommandFailure declined) {
            var unused = context.follow(client, control(prepared, RolloutControl.ROLLOUT_CONTROL_ABORT));
            throw declined;
        }
        return control(prepared, RolloutControl.ROLLOUT_CONTROL_RESUME);
    }

    private static String restoreQuestion(String cluster, String release) {
        return "Close " + cluster + " now, and restore the backups of " + release + "?";
    }

    private Rollout control(Rollout rollout, RolloutControl control) {
        return client.call(
                OperatorGrpc.getControlRolloutMethod(),
                ControlRolloutRequest.newBuilder()
                        .setRequestId(context.requestId())
                        .setRollout(rollout.getId())
                        .setControl(control)
                        .build());
    }

    private void report(Rollout rollout) {
        if (context.json()) {
            context.console().line(rollout);
        }
        print("rollout " + rollout.getId() + " " + rollout.getState() + "\n");
    }

    private void print(String text) {
        if (!context.json()) {
            context.console().print(text);
        }
    }
}

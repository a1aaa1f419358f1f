package dev.rota.cli.command.recovery;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.client.ReconnectingFeed;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.DoctorView;
import dev.rota.cli.view.admin.NodesView;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.RepairResult;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Sends the steps of a remedy as ordinary requests, and follows the work of each. */
final class RemedyRunner {
    private static final Set<RolloutControl> STOPS = EnumSet.of(
            RolloutControl.ROLLOUT_CONTROL_PAUSE,
            RolloutControl.ROLLOUT_CONTROL_ABORT,
            RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT);
    private static final Set<String> STOPPING = Set.of("pausing", "aborting");

    /** A pause cannot end a wait for a node that never starts. The adviser then has another way. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(15);

    private final CommandContext context;
    private final OperatorClient client;
    private final String reason;
    private final Optional<Question> question;
    private boolean stopping;

    /** Asks the operator, and fails unless the answer is yes. */
    interface Question {
        void confirm(String text) throws InterruptedException;
    }

    /** With a {@code question}, a restore asks when it is prepared, so that the service closes directly after the answer. */
    RemedyRunner(CommandContext context, OperatorClient client, String reason, Optional<Question> question) {
        this.question = question;
        this.context = context;
        this.client = client;
        this.reason = reason;
    }

    static boolean onlyWaits(Remedy remedy) {
        return remedy.getPartial()
                && !remedy.getPrecondition().getBlocks()
                && remedy.getStepsList().stream().allMatch(RemedyStep::hasFollow);
    }

    /** Whether nothing is changed before the restore's own question, which can then be the only one. */
    static boolean onlyRestores(Remedy remedy) {
        return !remedy.hasPrecondition()
                && remedy.getStepsCount() == 1
                && remedy.getSteps(0).getPlan().getAcceptLoss();
    }

    /** Runs a remedy that {@link #onlyRestores}, and that the operator has not confirmed yet. */
    ExitCode runUnconfirmed(Remedy remedy) throws InterruptedException {
        return planAndApply(remedy.getSteps(0).getPlan(), context.requestId(), false);
    }

    /** Whether the last remedy has left a rollout on its way to a pause or an abort. */
    boolean stopping() {
        return stopping;
    }

    /** Returns {@code DONE} if every step did its work, which includes a rollout that rolled itself back. */
    ExitCode run(Remedy remedy) throws InterruptedException {
        for (int i = 0; i < remedy.getStepsCount(); i++) {
            ExitCode result = run(remedy.getSteps(i), i + 1 == remedy.getStepsCount());
            if (result != ExitCode.DONE) {
                return result;
            }
        }
        return ExitCode.DONE;
    }

    private ExitCode run(RemedyStep step, boolean last) throws InterruptedException {
        String id = context.requestId();
        return switch (step.getRequestCase()) {
            case CONTROL -> {
                ControlRolloutRequest q = step.getControl();
                Rollout rollout = client.call(
                        OperatorGrpc.getControlRolloutMethod(),
                        q.toBuilder()
                                .setRequestId(id)
                                .setReason(given(q.getReason()))
                                .build());
                yield STOPS.contains(q.getControl()) ? awaitStop(rollout, last) : follow(rollout);
            }
            case FOLLOW -> {
                Rollout rollout = client.call(OperatorGrpc.getGetRolloutMethod(), step.getFollow());
                yield stopping || STOPPING.contains(rollout.getState()) ? awaitStop(rollout, last) : follow(rollout);
            }
            case PLAN -> planAndApply(step.getPlan(), id, true);
            case PREPARE -> {
                Plan plan = plan(step.getPrepare(), id);
                if (!context.json()) {
                    context.show(client, plan, (shown, page) -> PlanView.preview(shown, page, false));
                }
                yield ExitCode.DONE;
            }
            case APPLY -> apply(step.getApply());
            case REPAIR -> {
                RepairResult result = client.repair(
                        step.getRepair().toBuilder().setRequestId(id).build());
                print(DoctorView.repaired(result, context.console().page()));
                yield result.hasRollout() ? follow(result.getRollout()) : ExitCode.HELD;
            }
            case ACCEPT -> {
                print(NodesView.text(
                        client.acceptNodes(step.getAccept().toBuilder()
                                .setRequestId(id)
                                .setReason(reason)
                                .build()),
                        context.console().page()));
                yield ExitCode.DONE;
            }
            case FINALIZE ->
                follow(client.finalizeRollout(
                        step.getFinalize().toBuilder().setRequestId(id).build()));
            case ADOPT_RECIPE ->
                follow(client.call(
                        OperatorGrpc.getAdoptRecipeMethod(),
                        step.getAdoptRecipe().toBuilder()
                                .setRequestId(id)
                                .setReason(reason)
                                .build()));
            case REQUEST_NOT_SET ->
                throw CommandFailure.of(
                        ExitCode.REFUSED, "this client is too old for the next step", "run: " + step.getCommand());
        };
    }

    /** Replaces the placeholder for a reason. */
    private String given(String field) {
        return field.equals("TEXT") ? reason : field;
    }

    private Plan plan(CreatePlanRequest q, String id) {
        return client.createPlan(
                q.toBuilder().setRequestId(id).setAgain(given(q.getAgain())).build());
    }

    private ExitCode planAndApply(CreatePlanRequest q, String id, boolean confirmed) throws InterruptedException {
        Plan plan =
                plan(q.toBuilder().setPauseWhenPrepared(question.isPresent()).build(), id);
        if (!confirmed && plan.getPausesBeforeCount() == 0) {
            question.orElseThrow().confirm(restoreQuestion(plan.getCluster(), plan.getTo()));
        }
        return apply(ApplyPlanRequest.newBuilder().setPlanId(plan.getId()).build());
    }

    private ExitCode apply(ApplyPlanRequest q) throws InterruptedException {
        return follow(client.call(
                OperatorGrpc.getApplyPlanMethod(),
                q.toBuilder().setRequestId(context.requestId()).build()));
    }

    private ExitCode follow(Rollout rollout) throws InterruptedException {
        stopping = false;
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
            var unused = awaitStop(control(prepared, RolloutControl.ROLLOUT_CONTROL_ABORT), true);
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

    /** Waits for a pause or an abort. If no step follows, it returns after {@link #ASK_AGAIN} at the latest. */
    private ExitCode awaitStop(Rollout asked, boolean last) throws InterruptedException {
        Pacer pacer = context.session().pacer();
        Duration deadline = pacer.uptime().plus(ASK_AGAIN);
        GetRolloutRequest q =
                GetRolloutRequest.newBuilder().setRollout(asked.getId()).build();
        Rollout now = asked;
        if (!stopping && STOPPING.contains(now.getState())) {
            report(now);
        }
        try (ReconnectingFeed<Rollout> feed = new ReconnectingFeed<>(() -> client.watch(q), pacer)) {
            while (STOPPING.contains(now.getState()) && (!last || pacer.uptime().compareTo(deadline) < 0)) {
                if (feed.next(Duration.ofSeconds(1)) instanceof ReconnectingFeed.Seen<Rollout> seen) {
                    now = seen.now();
                }
            }
        }
        stopping = STOPPING.contains(now.getState());
        if (!stopping) {
            report(now);
        }
        return last || now.hasEndedAt() ? ExitCode.DONE : ExitCode.HELD;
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

package dev.rota.coordinator.web;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.stream.Subscription;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.RemedyActions;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.RepairResult;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Shows a cluster's checked remedies, and sends the steps of the chosen one as ordinary requests. */
final class RecoveryPages {
    /** How long a request waits for an abort to undo its side effects. */
    private static final Duration ABORT_WAIT = Duration.ofSeconds(45);

    private final OperatorApi api;

    RecoveryPages(ConsoleServices services) {
        this.api = services.api();
    }

    Reply show(Visit visit) throws Refusal {
        Recovery advice = advice(visit);
        if (visit.field("choose").isEmpty()) {
            return visit.page("recover", Map.of("advice", advice));
        }
        Remedy remedy = chosen(visit, advice);
        Action action = RemedyActions.confirmation(advice.getCluster(), remedy);
        return visit.page("confirmRemedy", Map.of("advice", advice, "remedy", remedy, "action", action));
    }

    Reply perform(Visit visit) throws Refusal {
        Recovery advice = advice(visit);
        Remedy remedy = chosen(visit, advice);
        if (!RemedyActions.confirmation(advice.getCluster(), remedy).seen().equals(visit.field("seen"))) {
            throw refusal("the cluster has changed since this page was shown, so nothing was done");
        } else if (remedy.getPrecondition().getBlocks()) {
            throw refusal("first " + remedy.getPrecondition().getSentence());
        } else if (!remedy.getLoses().isEmpty() && !visit.field("accept-loss").equals("on")) {
            throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.DATA_LOST, "this loses " + remedy.getLoses());
        } else if (remedy.getNeedsReason() && visit.field("reason").isBlank()) {
            throw new Refusal(Refusal.Kind.USAGE, "this choice needs a reason");
        }
        String next = Links.recovery(advice.getCluster(), "");
        for (int i = 0; i < remedy.getStepsCount(); i++) {
            if (i > 0) {
                awaitEnd(visit, advice.getActiveRollout());
            }
            next = send(visit, remedy.getSteps(i));
        }
        return Reply.redirect(next);
    }

    /** Returns the page that shows the step's result. */
    private String send(Visit visit, RemedyStep step) throws Refusal {
        String id = Visit.requestId();
        String reason = visit.field("reason");
        String choices = Links.recovery(visit.segment(1), "");
        return switch (step.getRequestCase()) {
            case CONTROL ->
                page(visit.change(
                        "ControlRollout",
                        api.rollouts()::control,
                        step.getControl().toBuilder()
                                .setRequestId(id)
                                .setReason(given(step.getControl().getReason(), reason))
                                .build()));
            case PLAN -> apply(visit, plan(visit, step.getPlan()));
            case PREPARE -> Links.plan(plan(visit, step.getPrepare()));
            case APPLY -> apply(visit, step.getApply().getPlanId());
            case REPAIR -> {
                RepairResult result = visit.change(
                        "Repair",
                        (caller, q) -> api.doctor().repair(caller, q, Duration.ZERO),
                        step.getRepair().toBuilder().setRequestId(id).build());
                yield result.hasRollout() ? page(result.getRollout()) : choices;
            }
            case ACCEPT -> {
                var unused = visit.change(
                        "AcceptNodes",
                        api.doctor()::accept,
                        step.getAccept().toBuilder()
                                .setRequestId(id)
                                .setReason(reason)
                                .build());
                yield choices;
            }
            case FINALIZE ->
                page(visit.change(
                        "FinalizeRollout",
                        api.rollouts()::finalizeUpgrade,
                        step.getFinalize().toBuilder().setRequestId(id).build()));
            case ADOPT_RECIPE ->
                page(visit.change(
                        "AdoptRecipe",
                        api.rollouts()::adoptRecipe,
                        step.getAdoptRecipe().toBuilder()
                                .setRequestId(id)
                                .setReason(reason)
                                .build()));
            case FOLLOW -> Links.rollout(step.getFollow().getRollout());
            case REQUEST_NOT_SET -> choices;
        };
    }

    private static String given(String field, String reason) {
        return field.equals(Steps.REASON) ? reason : field;
    }

    private String plan(Visit visit, CreatePlanRequest q) throws Refusal {
        return visit.change(
                        "CreatePlan",
                        api.plans()::create,
                        q.toBuilder()
                                .setRequestId(Visit.requestId())
                                .setPauseWhenPrepared(true)
                                .setAgain(given(q.getAgain(), visit.field("reason")))
                                .build())
                .getId();
    }

    private String apply(Visit visit, String plan) throws Refusal {
        return page(visit.change(
                "ApplyPlan",
                api.rollouts()::apply,
                ApplyPlanRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setPlanId(plan)
                        .build()));
    }

    private static String page(Rollout rollout) {
        return Links.rollout(rollout.getId());
    }

    private void awaitEnd(Visit visit, String rollout) throws Refusal {
        Subscription watch = api.streams()
                .watch(
                        visit.operator(),
                        GetRolloutRequest.newBuilder().setRollout(rollout).build(),
                        seen -> {});
        boolean ended = Exchange.await(watch.completion()
                .thenApply(done -> true)
                .completeOnTimeout(false, ABORT_WAIT.toSeconds(), TimeUnit.SECONDS));
        watch.cancel();
        if (!ended) {
            throw refusal("rollout " + rollout + " is still aborting; choose again when it has ended");
        }
    }

    private Recovery advice(Visit visit) throws Refusal {
        return visit.read(
                api.recovery()::get,
                GetRecoveryRequest.newBuilder().setCluster(visit.segment(1)).build());
    }

    private static Remedy chosen(Visit visit, Recovery advice) throws Refusal {
        String name = visit.field("choose");
        return RemedyActions.all(advice).stream()
                .filter(remedy -> remedy.getName().equals(name) && remedy.getStepsCount() > 0)
                .findFirst()
                .orElseThrow(() -> refusal("'" + name + "' is not among the choices now"));
    }

    private static Refusal refusal(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, sentence);
    }
}

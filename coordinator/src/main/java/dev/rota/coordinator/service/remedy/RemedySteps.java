package dev.rota.coordinator.service.remedy;

import com.google.protobuf.Message;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RemedyResult;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Sends the steps of a remedy as ordinary requests of its operator. */
record RemedySteps(RemedyContext context, Identity.Operator caller, TakeRemedyRequest taken, Instant chosenAt) {
    private static final Set<RolloutControl> STOPS = EnumSet.of(
            RolloutControl.ROLLOUT_CONTROL_PAUSE,
            RolloutControl.ROLLOUT_CONTROL_ABORT,
            RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT);

    /** {@code id} is the step's request id. */
    CompletableFuture<RemedyResult> send(RemedyStep step, String id) {
        OperatorApi api = context.api();
        RemedyResult.Builder result = RemedyResult.newBuilder();
        CompletableFuture<RemedyResult.Builder> answered = switch (step.getRequestCase()) {
            case CONTROL -> {
                ControlRolloutRequest q = step.getControl();
                yield send(
                                "ControlRollout",
                                api.rollouts()::control,
                                q.toBuilder()
                                        .setRequestId(id)
                                        .setReason(given(q.getReason()))
                                        .build())
                        .thenApply(STOPS.contains(q.getControl()) ? result::setStopping : result::setWorking);
            }
            case FOLLOW ->
                api.rollouts()
                        .getAtOnce(caller, step.getFollow())
                        .thenApply(rollout ->
                                isStopping(rollout.getId()) ? result.setStopping(rollout) : result.setWorking(rollout));
            case PLAN ->
                plan(step.getPlan().toBuilder().setPauseWhenPrepared(taken.getAttended()), id)
                        .thenCompose(
                                plan -> apply(ApplyPlanRequest.newBuilder().setPlanId(plan.getId()), id + ".apply"))
                        .thenApply(result::setWorking);
            case PREPARE -> plan(step.getPrepare().toBuilder(), id).thenApply(result::setStored);
            case APPLY -> apply(step.getApply().toBuilder(), id).thenApply(result::setWorking);
            case REPAIR ->
                send(
                                "Repair",
                                (by, q) -> api.doctor().repair(by, q, Duration.ZERO),
                                step.getRepair().toBuilder().setRequestId(id).build())
                        .thenApply(result::setRepair);
            case ACCEPT ->
                send(
                                "AcceptNodes",
                                api.doctor()::accept,
                                step.getAccept().toBuilder()
                                        .setRequestId(id)
                                        .setReason(taken.getReason())
                                        .build())
                        .thenApply(result::setAccepted);
            case FINALIZE ->
                send(
                                "FinalizeRollout",
                                api.rollouts()::finalizeUpgrade,
                                step.getFinalize().toBuilder().setRequestId(id).build())
                        .thenApply(result::setWorking);
            case ADOPT_RECIPE ->
                send(
                                "AdoptRecipe",
                                api.rollouts()::adoptRecipe,
                                step.getAdoptRecipe().toBuilder()
                                        .setRequestId(id)
                                        .setReason(taken.getReason())
                                        .build())
                        .thenApply(result::setWorking);
            case REQUEST_NOT_SET -> throw new IllegalArgumentException("a step without a request");
        };
        return answered.thenApply(RemedyResult.Builder::build);
    }

    boolean isStopping(String rollout) {
        return context.state()
                .get()
                .rollout(rollout)
                .filter(r -> r.status() instanceof RolloutStatus.Stopping)
                .isPresent();
    }

    private CompletableFuture<Plan> plan(CreatePlanRequest.Builder q, String id) {
        return send(
                "CreatePlan",
                context.api().plans()::create,
                q.setRequestId(id).setAgain(given(q.getAgain())).build());
    }

    private CompletableFuture<Rollout> apply(ApplyPlanRequest.Builder q, String id) {
        return send(
                "ApplyPlan", context.api().rollouts()::apply, q.setRequestId(id).build());
    }

    /** Replaces the placeholder for a reason. */
    private String given(String field) {
        return field.equals(Steps.REASON) ? taken.getReason() : field;
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> send(
            String method, BiFunction<Identity, Q, CompletableFuture<A>> service, Q request) {
        return context.send(caller, chosenAt, method, service, request);
    }
}

package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.Finalizations;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.view.LiveRolloutViews;
import dev.rota.coordinator.service.view.ScheduleViews;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.ListRolloutsRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.RolloutList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Starts, shows and controls rollouts. See {@link OperatorApi} for the contract. */
public final class RolloutService {
    private static final int MAX_STEPS = 100;
    private final RequestGate gate;
    private final RecoveryService recovery;
    private final StateReader state;
    private final ClusterConfig config;
    private final LiveRolloutViews views;
    private final RolloutCommands rollouts;
    private final Finalizations finalizations;
    private final RecipeAdoption adoption;
    private final Forecasts forecasts;

    RolloutService(
            RequestGate gate,
            RecoveryService recovery,
            StateReader state,
            ClusterConfig config,
            LiveRolloutViews views,
            RolloutCommands rollouts,
            Finalizations finalizations,
            RecipeAdoption adoption,
            Forecasts forecasts) {
        this.gate = gate;
        this.recovery = recovery;
        this.state = state;
        this.config = config;
        this.views = views;
        this.rollouts = rollouts;
        this.forecasts = forecasts;
        this.finalizations = finalizations;
        this.adoption = adoption;
    }

    /** Starts the rollout of a plan that is not stale. */
    public CompletableFuture<Rollout> apply(Identity caller, ApplyPlanRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changePlan(q.getPlanId()), by -> {
            requestId(q.getRequestId());
            requireAdminForRota(caller, () -> state.plan(q.getPlanId()));
            return gate.respond(
                    rollouts.apply(q.getRequestId(), q.getPlanId(), by, !q.getNoWait(), q.getJustPlanned()),
                    this::view);
        });
    }

    /** Lists rollouts, oldest first. */
    public CompletableFuture<RolloutList> list(Identity caller, ListRolloutsRequest q) {
        return gate.read(caller, rights -> rights.clusterIfNamed(q.getCluster()), () -> {
            if (!q.getCluster().isEmpty()) {
                config.cluster(q.getCluster());
            }
            ClusterRights visible = gate.rights(caller);
            RolloutList.Builder b = RolloutList.newBuilder();
            state.get().inOrder().stream()
                    .filter(r -> q.getCluster().isEmpty() || r.plan().cluster().equals(q.getCluster()))
                    .filter(r -> visible.sees(r.plan()))
                    .filter(r -> !q.getActiveOnly() || !r.status().ended())
                    .forEach(r -> b.addRollouts(view(r)));
            return b.build();
        });
    }

    /** Shows a rollout, given its id, a unique prefix or its cluster. */
    public CompletableFuture<Rollout> get(Identity caller, GetRolloutRequest q) {
        return getAtOnce(caller, q).thenCompose(recovery::advised);
    }

    /** The same without waiting for the adviser, so the answers to a hold are unchecked. */
    public CompletableFuture<Rollout> getAtOnce(Identity caller, GetRolloutRequest q) {
        return gate.read(
                caller, rights -> rights.readRollout(q.getRollout()), () -> view(state.rollout(q.getRollout())));
    }

    /** Pauses, resumes, aborts, retries, rolls back, skips, confirms or accepts a migration. Only an admin may force an abort. */
    public CompletableFuture<Rollout> control(Identity caller, ControlRolloutRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changeRollout(q.getRollout()), by -> {
            requestId(q.getRequestId());
            requireAdminForRota(caller, () -> state.rollout(q.getRollout()).plan());
            if (q.getControl() == RolloutControl.ROLLOUT_CONTROL_CONFIRM) {
                List<String> steps = steps(q.getStepsList());
                return gate.respond(rollouts.confirm(q.getRequestId(), q.getRollout(), steps, by), this::view);
            }
            if (q.getControl() == RolloutControl.ROLLOUT_CONTROL_ACCEPT_MIGRATION) {
                String reason = Requests.reason(q.getReason(), "accepting a migration");
                return gate.respond(
                        rollouts.control(q.getRequestId(), q.getRollout(), Event.Control.RETRY, reason, by),
                        this::view);
            }
            boolean rollbackOnly = q.getControl() == RolloutControl.ROLLOUT_CONTROL_WAIVE_EVIDENCE;
            if (rollbackOnly || q.getControl() == RolloutControl.ROLLOUT_CONTROL_DISMISS_EVIDENCE) {
                RequestGate.requireRole(caller, rollbackOnly ? Role.OPERATOR : Role.ADMIN);
                gate.require(caller, rights -> rights.changeEvidence(q.getRollout()));
                Requests.reason(q.getReason(), "dismissing evidence");
                return gate.respond(
                        rollouts.dismissEvidence(q.getRequestId(), q.getRollout(), rollbackOnly),
                        id -> state.get()
                                .rollout(id)
                                .map(this::view)
                                .orElseGet(() -> Rollout.newBuilder().setId(id).build()));
            }
            if (q.getControl() == RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT) {
                RequestGate.requireRole(caller, Role.ADMIN);
                String reason = Requests.reason(q.getReason(), "a forced abort");
                return gate.respond(
                        rollouts.control(q.getRequestId(), q.getRollout(), Event.Control.ABORT, reason, by),
                        this::view);
            }
            Event.Control control = switch (q.getControl()) {
                case ROLLOUT_CONTROL_PAUSE -> Event.Control.PAUSE;
                case ROLLOUT_CONTROL_RESUME -> Event.Control.RESUME;
                case ROLLOUT_CONTROL_ABORT -> Event.Control.ABORT;
                case ROLLOUT_CONTROL_RETRY -> Event.Control.RETRY;
                case ROLLOUT_CONTROL_ROLLBACK -> Event.Control.ROLLBACK;
                case ROLLOUT_CONTROL_ROLLBACK_ALL -> Event.Control.ROLLBACK_ALL;
                case ROLLOUT_CONTROL_SKIP -> Event.Control.SKIP;
                default ->
                    throw usage("a control must be given: pause, resume, abort, retry, rollback, skip or confirm");
            };
            if (q.getNoBackup()) {
                if (!Set.of(Event.Control.RETRY, Event.Control.ROLLBACK, Event.Control.ROLLBACK_ALL)
                        .contains(control)) {
                    throw usage("--no-backup goes only with retry and rollback");
                }
                return gate.respond(
                        rollouts.controlWithoutBackup(q.getRequestId(), q.getRollout(), control, by), this::view);
            }
            return gate.respond(rollouts.control(q.getRequestId(), q.getRollout(), control, by), this::view)
                    .exceptionallyCompose(failure -> recovery.refuse(
                            failure,
                            clusterOf(q.getRollout()),
                            control == Event.Control.ROLLBACK || control == Event.Control.ROLLBACK_ALL));
        });
    }

    /** Starts the rollout that runs an upgrade's pending finalize phase. */
    public CompletableFuture<Rollout> finalizeUpgrade(Identity caller, FinalizeRolloutRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changeRollout(q.getRollout()), by -> {
            requestId(q.getRequestId());
            return gate.respond(finalizations.start(q.getRequestId(), q.getRollout(), by), this::view);
        });
    }

    /** Switches a rollout to the current revision of its recipe; only an admin may. */
    public CompletableFuture<Rollout> adoptRecipe(Identity caller, AdoptRecipeRequest q) {
        return gate.call(caller, Role.ADMIN, rights -> rights.changeRollout(q.getRollout()), by -> {
            requestId(q.getRequestId());
            String reason = Requests.reason(q.getReason(), "adopting a recipe");
            return gate.respond(adoption.adopt(q.getRequestId(), q.getRollout(), reason, by), this::view);
        });
    }

    /** Only admins start and control a self-upgrade. The leader decides, because a follower may not know the plan yet. */
    private void requireAdminForRota(Identity caller, Futures.Refusable<Plan> subject) throws Refusal {
        gate.requireLeader();
        boolean adminOnly;
        try {
            adminOnly = subject.get().operation().spansAllClusters();
        } catch (Refusal unknown) {
            // The command reports this itself, unless the request is a repetition.
            return;
        }
        if (adminOnly) {
            RequestGate.authorize(caller, Role.ADMIN);
        }
    }

    private String clusterOf(String rollout) {
        try {
            return state.rollout(rollout).plan().cluster();
        } catch (Refusal unknown) {
            return "";
        }
    }

    private Rollout view(RolloutState s) {
        Rollout r = views.rollout(s);
        return r.hasBinding() && !s.status().ended()
                ? r.toBuilder()
                        .setBinding(ScheduleViews.with(r.getBinding(), s.id(), s.plan(), forecasts.of(s)))
                        .build()
                : r;
    }

    private static List<String> steps(List<String> ids) throws Refusal {
        if (ids.size() > MAX_STEPS || ids.stream().anyMatch(id -> !id.matches("[a-z0-9-]{1,32}"))) {
            throw usage("expected at most " + MAX_STEPS + " ids of manual steps, such as m1");
        }
        return ids;
    }
}

package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.history.MeasuredDurations;
import dev.rota.coordinator.history.MeasuredDurations.Took;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.defaults.DefaultsPlanner;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.runtime.planning.SelfUpgradePlans;
import dev.rota.coordinator.runtime.request.InheritedDefaults;
import dev.rota.coordinator.runtime.review.ReviewPolicy;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.PlanRequests;
import dev.rota.coordinator.service.view.ApprovalViews;
import dev.rota.coordinator.service.view.DefaultsViews;
import dev.rota.coordinator.service.view.LimitViews;
import dev.rota.coordinator.service.view.MonitoringViews;
import dev.rota.coordinator.service.view.PlanViews;
import dev.rota.coordinator.service.view.RehearsalViews;
import dev.rota.coordinator.service.view.RequirementViews;
import dev.rota.coordinator.service.view.ReviewViews;
import dev.rota.coordinator.service.view.ScheduleViews;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Creates and shows plans. See {@link OperatorApi} for the contract. */
public final class PlanService {

    private final RequestGate gate;
    private final RecoveryService recovery;
    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final PlanCreation operations;
    private final SelfUpgradePlans selfUpgrades;
    private final Forecasts forecasts;
    private final AdmissionCheck admission;
    private final Duration heartbeat;

    PlanService(
            RequestGate gate,
            RecoveryService recovery,
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            PlanCreation operations,
            SelfUpgradePlans selfUpgrades,
            Forecasts forecasts,
            AdmissionCheck admission,
            Duration heartbeat) {
        this.gate = gate;
        this.recovery = recovery;
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.operations = operations;
        this.selfUpgrades = selfUpgrades;
        this.forecasts = forecasts;
        this.admission = admission;
        this.heartbeat = heartbeat;
    }

    /** Creates the requested plan. A viewer may request a dry run, which is not stored. */
    public CompletableFuture<dev.rota.wire.operator.v1.Plan> create(Identity caller, CreatePlanRequest asked) {
        if (asked.hasSelfUpgrade()) {
            return gate.call(caller, Role.ADMIN, by -> {
                requestId(asked.getRequestId());
                return gate.respond(
                        selfUpgrades.plan(asked.getRequestId(), PlanRequests.selfUpgrade(asked), by),
                        plan -> view(plan, asked.getDryRun()));
            });
        }
        return gate.call(
                caller, asked.getDryRun() ? Role.VIEWER : Role.OPERATOR, rights -> rights.newPlan(asked), by -> {
                    CreatePlanRequest q = withCluster(asked);
                    requestId(q.getRequestId());
                    if (!q.getOverrideNotes().isEmpty() && !q.getDryRun()) {
                        RequestGate.requireRole(caller, Role.ADMIN);
                    }

                    PlanDefaults inherited = InheritedDefaults.of(q, config.defaults(q.getCluster()));
                    PlanRequest request = PlanRequests.read(q, inherited);
                    DefaultsPlanner planner = new DefaultsPlanner(operations, inherited);
                    CompletableFuture<Plan> planned = q.getAfterAbort()
                            ? planner.planAfterAbort(q.getRequestId(), request, by)
                            : planner.plan(q.getRequestId(), request, by);
                    return gate.respond(
                            planned.exceptionallyCompose(failure ->
                                            CompletableFuture.failedFuture(DefaultsViews.named(failure, inherited)))
                                    .exceptionallyCompose(failure -> recovery.refuse(
                                            failure,
                                            q.getCluster(),
                                            !q.getRollbackOf().isEmpty())),
                            plan -> view(plan, q.getDryRun()).toBuilder()
                                    .addAllFromDefaults(DefaultsViews.used(inherited, plan))
                                    .build());
                });
    }

    /** Shows a plan, given its id or a unique prefix. */
    public CompletableFuture<dev.rota.wire.operator.v1.Plan> get(Identity caller, GetPlanRequest q) {
        return gate.read(
                caller, rights -> rights.readPlan(q.getPlanId()), () -> view(state.plan(q.getPlanId()), false));
    }

    /** Fills in the cluster of a restore request from its node. */
    private CreatePlanRequest withCluster(CreatePlanRequest q) throws Refusal {
        String node = q.getRejoinCount() > 0 ? q.getRejoin(0) : q.getRestoreNode();
        if (node.isEmpty()) {
            return q;
        }
        Inventory.Cluster cluster = config.inventory()
                .clusterOf(node)
                .orElseThrow(() ->
                        new Refusal(Refusal.Kind.NOT_FOUND, RefusalCode.NO_NODE, "there is no node '" + node + "'"));
        return q.toBuilder().setCluster(cluster.name()).build();
    }

    /** The plan's view, with its limits and its forecast. */
    public dev.rota.wire.operator.v1.Plan view(Plan plan, boolean dryRun) {
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(plan.cluster());
        Optional<Recipe> recipe = revisions.of(plan);
        SortedMap<Phase, Took> took = cluster.map(
                        c -> MeasuredDurations.times(state.get(), c, MeasuredDurations.What.of(plan)))
                .orElseGet(TreeMap::new);
        var b = PlanViews.plan(plan, dryRun).toBuilder().addAllLimits(LimitViews.of(plan, recipe, took, heartbeat));
        b.addAllWarnings(revisions.warnings(plan));
        List<PlanRequirement> requirements = admission.of(plan);
        b.addAllRequirements(
                RequirementViews.of(dryRun ? Lists.transform(requirements, PlanRequirement::unstored) : requirements));
        ReviewViews.add(
                plan, new ReviewPolicy(state, config), state.get().registry().reviews(), b);
        RehearsalViews.add(state.get().registry().rehearsals(), plan, b);
        RehearsalViews.addEvidence(
                new PlanEvidence(plan, recipe, state.get().registry().rehearsals()),
                revisions.hazards(plan, state.get()),
                b);
        plan.rollbackOf()
                .flatMap(state.get()::rollout)
                .filter(origin -> origin.plan().operation() instanceof Operation.Upgrade)
                .flatMap(origin -> RolloutHistory.evidence(origin, revisions.hazards(origin.plan(), state.get())))
                .ifPresent(source -> b.getHopsBuilderList().stream()
                        .filter(hop -> hop.getUndoList().stream().allMatch(Undo::getPossible))
                        .forEach(hop -> hop.setRollbackEvidence(source)));
        recipe.ifPresent(r -> MonitoringViews.addTestsOff(plan, r, b));
        ApprovalViews.of(plan, new ApprovalPolicy(state, config)).ifPresent(b::setApproval);
        if (plan.options().binding().isPresent()) {
            ScheduleViews.binding(plan, forecasts.of(plan)).ifPresent(b::setBinding);
        }
        return b.build();
    }
}

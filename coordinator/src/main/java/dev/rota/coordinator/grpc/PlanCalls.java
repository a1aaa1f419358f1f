package dev.rota.coordinator.grpc;

import static dev.rota.coordinator.grpc.Requests.guarded;
import static dev.rota.coordinator.grpc.Requests.requestId;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.rollout.Measured;
import dev.rota.coordinator.rollout.Measured.Took;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Forecasts;
import dev.rota.coordinator.runtime.Operations;
import dev.rota.coordinator.runtime.Refusal;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The part of the operators' service that is about plans. */
final class PlanCalls {
    private final Coordinator coordinator;
    private final ModuleCalls modules;
    private final Forecasts forecasts;
    private final Duration heartbeat;

    PlanCalls(
            Coordinator coordinator,
            Operations operations,
            ModuleCalls modules,
            Forecasts forecasts,
            Duration heartbeat) {
        this.coordinator = coordinator;
        
        this.modules = modules;
        this.forecasts = forecasts;
        this.heartbeat = heartbeat;
    }

    /** Makes the plan that is asked for; whoever may only look may have it made without having it kept. */
    void create(CreatePlanRequest asked, StreamObserver<dev.rota.wire.operator.v1.Plan> to) {
        guarded(to, asked.getDryRun() ? Role.VIEWER : Role.OPERATOR, by -> {
            CreatePlanRequest q = withCluster(asked);
            requestId(q.getRequestId());
            if (!q.getOverrideNotes().isEmpty() && !q.getDryRun()) {
                Callers.requireOperator(Role.ADMIN);
            }
            PlanRequest request = PlanRequests.read(q);
            Answers.later(to, modules.plan(q, request, by), plan -> view(plan, q.getDryRun()));
        });
    }

    /** Whoever puts a backup of a node back need not say of which cluster that is. */
    private CreatePlanRequest withCluster(CreatePlanRequest q) throws Refusal {
        if (q.getRestoreNode().isEmpty()) {
            return q;
        }
        Inventory.Cluster cluster = coordinator
                .inventory()
                .clusterOf(q.getRestoreNode())
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.NOT_FOUND, "NO_NODE", "there is no node '" + q.getRestoreNode() + "'"));
        return q.toBuilder().setCluster(cluster.name()).build();
    }

    /** With the limits that hold for it, and when it would be carried out. */
    dev.rota.wire.operator.v1.Plan view(Plan plan, boolean dryRun) {
        Optional<Inventory.Cluster> cluster = coordinator.inventory().cluster(plan.cluster());
        Optional<Recipe> recipe = coordinator.revisions().of(plan);
        SortedMap<Phase, Took> took = cluster.map(c -> Measured.times(coordinator.state(), c, Measured.What.of(plan)))
                .orElseGet(TreeMap::new);
        var b = PlanViews.plan(plan, dryRun).toBuilder().addAllLimits(LimitViews.of(plan, recipe, took, heartbeat));
        b.addAllWarnings(coordinator.revisions().warnings(plan));
        if (plan.policy().binding().isPresent()) {
            BindingViews.binding(plan, forecasts.of(plan)).ifPresent(b::setBinding);
        }
        return b.build();
    }
}

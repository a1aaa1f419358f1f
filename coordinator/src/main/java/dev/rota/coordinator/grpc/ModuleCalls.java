package dev.rota.coordinator.grpc;

import dev.rota.coordinator.codec.ReloadCodec;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.ModuleDigests;
import dev.rota.coordinator.domain.ModulesSeen;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.ReloadPlanner;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.runtime.Catalogue;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Operations;
import dev.rota.coordinator.runtime.Refusal;
import dev.rota.coordinator.runtime.StayingPlans;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The part of the operators' service that is about restarts, and about modules that are loaded again while the product runs. */
final class ModuleCalls {

    private final Coordinator coordinator;
    private final Operations operations;
    private final Catalogue catalogue;
    private final ArtifactStore artifacts;
    private final StayingPlans plans;

    ModuleCalls(Coordinator coordinator, Operations operations, Catalogue catalogue, ArtifactStore artifacts) {
        this.coordinator = coordinator;
        this.operations = operations;
        this.catalogue = catalogue;
        this.artifacts = artifacts;
        this.plans = new StayingPlans(coordinator, operations, catalogue);
    }

    CompletableFuture<Plan> plan(CreatePlanRequest q, PlanRequest request, String by) {
        return plans.plan(q.getRequestId(), request, by);
    }

    StreamObserver<UploadModulesRequest> upload(StreamObserver<UploadedModules> to) {
        try {
            Callers.requireOperator(Role.OPERATOR);
            if (!coordinator.members().leads()) {
                throw Answers.refused(coordinator.members().notLeader());
            }
            return new ModulesUpload(artifacts, catalogue, operations::cluster, to);
        } catch (StatusRuntimeException e) {
            to.onError(e);
            return new IgnoringObserver<>();
        }
    }

    /** What the agents of a cluster or a node say now. */
    CompletableFuture<NodeModuleList> list(ListModulesRequest q) throws Refusal {
        Optional<Inventory.Cluster> ofNode = coordinator.inventory().clusterOf(q.getSubject());
        Inventory.Cluster cluster = ofNode.isPresent()
                ? ofNode.get()
                : coordinator
                        .inventory()
                        .cluster(q.getSubject())
                        .orElseThrow(() -> new Refusal(
                                Refusal.Kind.NOT_FOUND,
                                "NO_NODE",
                                "there is no cluster and no node '" + q.getSubject() + "'; 'rota nodes' shows them"));
        if (coordinator.recipe(cluster).modules().isEmpty()) {
            PlanResult.Refused no = ReloadPlanner.noModules(cluster);
            throw new Refusal(Refusal.Kind.REFUSED, no.code(), no.sentence());
        }
        List<String> nodes = ofNode.isPresent() ? List.of(q.getSubject()) : cluster.nodeNames();
        CompletableFuture<SortedMap<String, ModulesSeen>> asked = ofNode.isPresent()
                ? coordinator
                        .inquiries()
                        .modules(nodes, List.of(), Optional.empty())
                        .thenApply(ReloadCodec::fromWire)
                : coordinator.moduleWatch().ask(cluster, List.of());
        return asked.thenApply(
                seen -> new ModuleListView(cluster.name(), nodes, seen, apart(cluster, seen)).view(q.getChanged()));
    }

    /** Modules of which nodes run different versions, as the agents say now, and as it is known of those that were not asked. */
    private SortedMap<String, ModuleDigests> apart(Inventory.Cluster cluster, SortedMap<String, ModulesSeen> seen) {
        SortedMap<String, SortedMap<String, String>> runs = new TreeMap<>();
        coordinator
                .moduleWatch()
                .of(cluster)
                .apart()
                .forEach(a -> a.runs().forEach((module, byNode) -> runs.put(module, new TreeMap<>(byNode))));
        seen.forEach((node, list) -> list.modules()
                .forEach(m ->
                        runs.computeIfAbsent(m.name(), x -> new TreeMap<>()).put(node, m.loaded())));
        SortedMap<String, ModuleDigests> apart = new TreeMap<>();
        runs.forEach((module, byNode) -> {
            ModuleDigests digests = ModuleDigests.of(byNode);
            if (digests.differ()) {
                apart.put(module, digests);
            }
        });
        return apart;
    }
}

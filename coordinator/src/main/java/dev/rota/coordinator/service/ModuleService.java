package dev.rota.coordinator.service;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.maintenance.ReloadPlanner;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.drift.ModuleMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.module.ModuleListView;
import dev.rota.coordinator.service.stream.Upload;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Lists and uploads reloadable modules. See {@link OperatorApi} for the contract. */
public final class ModuleService {

    private final RequestGate gate;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final AgentQueries agentQueries;
    private final ModuleMonitor moduleWatch;
    private final Catalogue catalogue;
    private final ArtifactStore artifacts;

    ModuleService(
            RequestGate gate,
            ClusterConfig config,
            ClusterRecipes revisions,
            AgentQueries agentQueries,
            ModuleMonitor moduleWatch,
            Catalogue catalogue,
            ArtifactStore artifacts) {
        this.gate = gate;
        this.config = config;
        this.revisions = revisions;
        this.agentQueries = agentQueries;
        this.moduleWatch = moduleWatch;
        this.catalogue = catalogue;
        this.artifacts = artifacts;
    }

    /** Opens the upload of a module archive. */
    public Upload<UploadModulesRequest, UploadedModules> upload(Identity caller) throws Refusal {
        RequestGate.requireRole(caller, Role.OPERATOR);
        gate.requireLeader();
        return new ModulesUpload(gate, caller, artifacts, catalogue, config);
    }

    /** Asks the agents of a node or cluster for their modules. */
    public CompletableFuture<NodeModuleList> list(Identity caller, ListModulesRequest q) {
        return gate.call(caller, Role.VIEWER, rights -> rights.nodeOrCluster(q.getSubject()), by -> {
            Optional<Inventory.Cluster> ofNode = config.inventory().clusterOf(q.getSubject());
            Inventory.Cluster cluster = ofNode.isPresent()
                    ? ofNode.get()
                    : config.inventory()
                            .cluster(q.getSubject())
                            .orElseThrow(() -> new Refusal(
                                    Refusal.Kind.NOT_FOUND,
                                    RefusalCode.NO_NODE,
                                    "there is no node or cluster '" + q.getSubject() + "'; 'rota nodes' lists them"));
            if (revisions.product(cluster).modules().isEmpty()) {
                PlanResult.Refused no = ReloadPlanner.noModules(cluster);
                throw Refusal.of(no);
            }
            List<String> nodes = ofNode.isPresent() ? List.of(q.getSubject()) : cluster.nodeNames();
            CompletableFuture<SortedMap<String, ObservedModules>> asked = ofNode.isPresent()
                    ? agentQueries.modules(nodes, List.of(), Optional.empty()).thenApply(ReloadCodec::fromWire)
                    : moduleWatch.ask(cluster, List.of());
            return gate.respond(
                    asked,
                    seen -> new ModuleListView(cluster.name(), nodes, seen, apart(cluster, seen)).view(q.getChanged()));
        });
    }

    /** The modules whose versions differ between nodes, from the fresh responses and the last known state of the nodes not queried. */
    private SortedMap<String, ModuleDigests> apart(Inventory.Cluster cluster, SortedMap<String, ObservedModules> seen) {
        SortedMap<String, SortedMap<String, String>> runs = new TreeMap<>();
        moduleWatch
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

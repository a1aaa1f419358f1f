package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.ledger.Drift;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the observed state of nodes as expected, at an operator's request. */
public final class DriftAcceptance {
    private static final Logger LOG = LoggerFactory.getLogger(DriftAcceptance.class);

    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final Proposer proposer;
    private final ClusterObserver observer;
    private final PlanPreconditions preconditions;
    private final Clock clock;

    public DriftAcceptance(
            StateReader state,
            ClusterConfig config,
            AgentRegistry agents,
            Proposer proposer,
            ClusterObserver observer,
            PlanPreconditions preconditions,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.proposer = proposer;
        this.observer = observer;
        this.preconditions = preconditions;
        this.clock = clock;
    }

    /**
     * Records what the nodes run now. A repeated request observes and records them again.
     *
     * @param subject a node, or a cluster for all its nodes
     * @param restored whether the operator has restored their data
     */
    public CompletableFuture<Inventory.Cluster> accept(String subject, String reason, boolean restored, String by) {
        return proposer.prepare(Optional::empty, () -> {
            Optional<Inventory.Cluster> ofNode = config.inventory().clusterOf(subject);
            Inventory.Cluster cluster = ofNode.isPresent() ? ofNode.get() : cluster(subject);
            preconditions.notBusy(cluster.name());
            List<String> nodes = ofNode.isPresent() ? List.of(subject) : cluster.nodeNames();
            if (restored && nodes.size() < cluster.nodes().size() && sharesData(cluster)) {
                throw new Refusal(
                        Kind.USAGE,
                        "the nodes of " + cluster.name()
                                + " share their data, so a restore affects all of them; run 'rota nodes accept "
                                + cluster.name() + " --restored --reason TEXT'");
            }
            return () -> observer.observe(nodes)
                    .thenCompose(view -> proposer.submit(() -> {
                        preconditions.notBusy(cluster.name());
                        record(nodes, view, reason, restored, by);
                        return cluster;
                    }));
        });
    }

    private boolean sharesData(Inventory.Cluster cluster) {
        return config.recipes()
                .find(cluster.recipe())
                .map(recipe -> new DataFit(recipe).sharesData())
                .orElse(true);
    }

    private Inventory.Cluster cluster(String subject) throws Refusal {
        return config.inventory()
                .cluster(subject)
                .orElseThrow(() -> new Refusal(
                        Kind.NOT_FOUND,
                        RefusalCode.NO_NODE,
                        "there is no node or cluster '" + subject + "'; 'rota nodes' lists them"));
    }

    private void record(
            List<String> nodes, Map<String, NodeObservation> view, String reason, boolean restored, String by)
            throws Refusal {
        Instant now = clock.now();
        SortedMap<String, RecordedNode> recorded = new TreeMap<>();
        for (String n : nodes) {
            NodeObservation o = view.get(n);
            if (o == null || o.version().isEmpty()) {
                throw new Refusal(
                        Kind.REFUSED,
                        o == null ? RefusalCode.NODE_SILENT : RefusalCode.VERSION_UNKNOWN,
                        "the version of " + n + " is unknown: "
                                + (o == null ? "its agent does not respond" : "the product does not report it")
                                + "; start it and try again"
                                + (nodes.size() > 1 ? ", or accept single nodes with 'rota nodes accept NODE'" : ""));
            }
            recorded.put(n, Drift.record(o, agents.node(n).recipeDigest(), now, by, reason));
        }
        proposer.propose(new Entry.NodesRecorded(state.get().inventory(), recorded, restored));
        proposer.onCommit(() -> LOG.info("{} accepted the current state of {}: {}", by, nodes, reason));
    }
}

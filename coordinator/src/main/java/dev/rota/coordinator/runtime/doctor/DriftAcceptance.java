package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataReconciler;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.ledger.DataRecords;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the observed state of nodes as expected, at an operator's request. */
public record DriftAcceptance(
        StateReader state,
        ClusterConfig config,
        AgentRegistry agents,
        Proposer proposer,
        ClusterObserver observer,
        PlanPreconditions preconditions,
        Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(DriftAcceptance.class);

    /**
     * What the operator says about the data; at most one of the first three.
     *
     * @param restored it has the format of the running release
     * @param unchanged it is as recorded
     */
    public record Statement(boolean restored, boolean unchanged, Optional<Version> format, boolean finalized) {
        public static final Statement NONE = new Statement(false, false, Optional.empty(), false);

        /** The statement of {@code --data}, whose value is empty, {@code unchanged} or a valid version. */
        public static Statement ofData(String data, boolean finalized) {
            boolean unchanged = data.equals("unchanged");
            Optional<Version> format =
                    data.isEmpty() || unchanged ? Optional.empty() : Optional.of(Version.parse(data));
            return new Statement(false, unchanged, format, finalized);
        }

        /** Whether it holds without a running release to refer to. */
        boolean explicit() {
            return unchanged || format.isPresent();
        }

        String option() {
            return restored
                    ? "--restored"
                    : "--data " + format.map(Version::text).orElse("unchanged") + (finalized ? " --finalized" : "");
        }
    }

    /** The nodes' cluster, and sentences on what is now recorded. */
    public record Accepted(Inventory.Cluster cluster, List<String> recorded) {}

    /**
     * Records what the nodes run now. A repeated request observes and records them again.
     *
     * @param subject a node, or a cluster for all its nodes
     */
    public CompletableFuture<Accepted> accept(String subject, String reason, Statement data, String by) {
        return proposer.prepare(Optional::empty, () -> {
            Optional<Inventory.Cluster> ofNode = config.inventory().clusterOf(subject);
            Inventory.Cluster cluster = ofNode.isPresent() ? ofNode.get() : cluster(subject);
            preconditions.notBusy(cluster.name());
            List<String> nodes = ofNode.isPresent() ? List.of(subject) : cluster.nodeNames();
            if ((data.restored() || data.explicit())
                    && nodes.size() < cluster.nodes().size()
                    && sharesData(cluster)) {
                throw new Refusal(
                        Kind.USAGE,
                        "the nodes of " + cluster.name()
                                + " share their data, so this concerns all of them; run 'rota nodes accept "
                                + cluster.name() + " " + data.option() + " --reason TEXT'");
            }
            return () -> observer.survey(cluster)
                    .thenCompose(seen -> proposer.submit(() -> {
                        preconditions.notBusy(cluster.name());
                        return new Accepted(cluster, record(cluster, nodes, seen.nodes(), reason, data, by));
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

    /** The entry that records the nodes and the statement. */
    public Entry.NodesRecorded entry(
            Inventory.Cluster cluster,
            List<String> nodes,
            Map<String, NodeObservation> view,
            String reason,
            Statement data,
            String by)
            throws Refusal {
        Instant now = clock.now();
        SortedMap<String, RecordedNode> recorded = new TreeMap<>();
        for (String n : nodes) {
            NodeObservation o = view.get(n);
            if (o == null || o.version().isEmpty()) {
                if (data.explicit()) {
                    continue;
                }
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
        Optional<Recipe> recipe = config.recipes().find(cluster.recipe());
        Map<String, ClusterData> corrected = recipe.isPresent()
                ? Map.of(
                        cluster.name(),
                        declared(cluster, recipe.get(), nodes, view, data).result(now))
                : Map.of();
        return new Entry.NodesRecorded(
                state.get().inventory(), recorded, data.restored() && corrected.isEmpty(), corrected);
    }

    private List<String> record(
            Inventory.Cluster cluster,
            List<String> nodes,
            Map<String, NodeObservation> view,
            String reason,
            Statement data,
            String by)
            throws Refusal {
        Entry.NodesRecorded entry = entry(cluster, nodes, view, reason, data, by);
        proposer.propose(entry);
        proposer.onCommit(() -> LOG.info("{} accepted the current state of {}: {}", by, nodes, reason));
        return config.recipes()
                .find(cluster.recipe())
                .map(r -> AcceptanceReport.of(state.get(), cluster, new DataFit(r), nodes, entry.nodes()))
                .orElse(List.of());
    }

    private DataReconciler declared(
            Inventory.Cluster cluster,
            Recipe recipe,
            List<String> nodes,
            Map<String, NodeObservation> view,
            Statement data)
            throws Refusal {
        DataFit fit = new DataFit(recipe);
        if (data.finalized() && !fit.finalizes()) {
            throw new Refusal(
                    Kind.USAGE, "--finalized does not apply: the recipe " + recipe.name() + " has no finalize phase");
        }
        ClusterData before = DataRecords.of(state.get(), cluster.name());
        DataReconciler record = new DataReconciler(recipe, cluster.nodeNames(), before, view);
        if (data.unchanged()) {
            record.confirm(nodes);
        } else if (data.restored() || data.explicit()) {
            for (List<String> users : fit.sharesData()
                    ? List.of(nodes)
                    : nodes.stream().map(List::of).toList()) {
                List<Version> running = users.stream()
                        .flatMap(n -> Stream.ofNullable(view.get(n)))
                        .flatMap(o -> o.version().stream())
                        .distinct()
                        .sorted()
                        .toList();
                if (data.restored() && running.size() > 1) {
                    throw new Refusal(
                            Kind.REFUSED,
                            RefusalCode.MIXED_VERSIONS,
                            "the nodes run " + running
                                    + ", so --restored does not say which format their shared data has; name it, as in 'rota nodes accept "
                                    + cluster.name() + " --data " + running.get(0) + " --reason TEXT'");
                }
                Version format = data.format().orElseGet(() -> running.get(0));
                if (!record.knows(format)
                        && state.get().release(cluster.recipe(), format).isEmpty()) {
                    throw new Refusal(
                            Kind.NOT_FOUND,
                            RefusalCode.NO_RELEASE,
                            format + " is not in the catalogue, and was not seen in " + cluster.name()
                                    + "; check the version, or add the release first");
                }
                Optional<Version> answer = record.contraryAnswer(users, format);
                if (answer.isPresent()) {
                    throw new Refusal(
                            Kind.REFUSED,
                            RefusalCode.DATA_UNFIT,
                            "the data of " + NameLists.text(users) + " reports the format of " + answer.get() + ", not "
                                    + format + "; nothing was recorded");
                }
                record.declare(users, format, data.finalized());
            }
        } else {
            record.accept(nodes);
        }
        return record;
    }
}

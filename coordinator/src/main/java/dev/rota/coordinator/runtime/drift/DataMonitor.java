package dev.rota.coordinator.runtime.drift;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataReconciler;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.ExpectedNode;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.dispatch.HistoryComparison;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Corrects a cluster's data record after each survey during which no rollout moved, and asks for a survey when an agent's report does not fit the record. */
public final class DataMonitor implements ClusterObserver.Recorder {
    private static final Logger LOG = LoggerFactory.getLogger(DataMonitor.class);

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final AgentRegistry agents;
    private final Proposer proposer;
    private final Clock clock;

    /** By cluster, the reports that were last compared. Confined to the event loop. */
    private final Map<String, List<Reported>> compared = new HashMap<>();

    private record Reported(boolean idle, Optional<Version> version, Optional<Instant> historyAt) {}

    public DataMonitor(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            AgentRegistry agents,
            Proposer proposer,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.agents = agents;
        this.proposer = proposer;
        this.clock = clock;
    }

    /** A periodic report may have been taken during the last rollout, so it only leads to a survey. Call on the leader's event loop. */
    public void check(ClusterObserver observer) {
        for (Inventory.Cluster cluster : config.inventory().clusters()) {
            if (!watches(cluster)) {
                compared.remove(cluster.name());
                continue;
            }
            boolean idle = state.get().active(cluster.name()).isEmpty();
            List<Reported> reports = cluster.nodeNames().stream()
                    .map(agents::node)
                    .map(n -> new Reported(idle, n.observation().flatMap(NodeObservation::version), n.historyAt()))
                    .toList();
            if (!reports.equals(compared.put(cluster.name(), reports))
                    && reconcile(cluster, agents.observations(cluster)).changed()) {
                var unused = observer.survey(cluster).whenComplete((report, failure) -> {
                    if (failure != null) {
                        LOG.error(
                                "cannot record the state of the data of {}: {}",
                                cluster.name(),
                                Futures.reason(failure));
                    }
                });
            }
        }
    }

    @Override
    public Function<ClusterObserver.Report, CompletableFuture<ClusterObserver.Report>> surveyBegins(String name) {
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(name).filter(this::watches);
        List<RolloutState> rollouts = rollouts(name);
        return report -> {
            Supplier<Optional<DataReconciler>> correction =
                    () -> cluster.filter(c -> last(rollouts).equals(last(rollouts(name))))
                            .map(c -> reconcile(c, report.nodes()))
                            .filter(DataReconciler::changed);
            return correction.get().isEmpty()
                    ? CompletableFuture.completedFuture(report)
                    : proposer.submit(() -> {
                        Optional<DataReconciler> record = correction.get();
                        if (record.isPresent()) {
                            proposer.propose(new Entry.NodesRecorded(
                                    state.get().inventory(),
                                    new TreeMap<>(),
                                    false,
                                    Map.of(name, record.get().result(clock.now()))));
                        }
                        return report;
                    });
        };
    }

    private boolean watches(Inventory.Cluster cluster) {
        return !cluster.recipe().equals(Recipes.ROTA)
                && config.missingRecipe(cluster).isEmpty()
                && state.get()
                        .active(cluster.name())
                        .filter(r -> r.status().waitsSince().isEmpty())
                        .isEmpty();
    }

    private List<RolloutState> rollouts(String cluster) {
        return state.get().rolloutsOf(cluster).toList();
    }

    private static String last(List<RolloutState> rollouts) {
        return rollouts.stream()
                .reduce((earlier, later) -> later)
                .map(r -> r.id() + "/" + r.history().size() + "/" + r.status().waitsSince())
                .orElse("");
    }

    private static boolean installedManually(RolloutState r, NodeObservation o) {
        return o.version().isPresent()
                && r.nodes().containsKey(o.node())
                && !(r.node(o.node()) instanceof NodeState.Working)
                && !r.plan().operation().onlyCompensates()
                && new ExpectedNode(r, o.node()).runsOtherRelease(o);
    }

    private DataReconciler reconcile(Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        CoordinatorState s = state.get();
        ClusterData data = DataRecords.of(s, cluster.name());
        DataReconciler record = new DataReconciler(revisions.product(cluster), cluster.nodeNames(), data, view);
        Optional<RolloutState> waiting = s.active(cluster.name());
        if (waiting.isPresent()) {
            view.values().stream()
                    .filter(o -> installedManually(waiting.get(), o))
                    .forEach(o -> record.sighted(o.node()));
            return record;
        }
        Map<String, Version> firstSeen = new TreeMap<>();
        cluster.nodeNames()
                .forEach(node -> Optional.ofNullable(s.clusterFacts().recorded().get(node))
                        .ifPresent(r -> firstSeen.put(node, r.version())));
        record.compareReleases(firstSeen);
        List<RolloutState> rollouts = rollouts(cluster.name());
        cluster.nodeNames()
                .forEach(node ->
                        new HistoryComparison(node, agents.node(node), rollouts).report(s, cluster, data, record));
        record.applyAnswers();
        return record;
    }

    /** The state with the corrections that this survey would bring. */
    public CoordinatorState corrected(Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        return Optional.of(cluster)
                .filter(this::watches)
                .map(c -> reconcile(c, view))
                .filter(DataReconciler::changed)
                .map(record -> DataRecords.with(state.get(), cluster.name(), record.result(clock.now())))
                .orElseGet(state::get);
    }
}

package dev.rota.coordinator.runtime.drift;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Drift;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.HostExclusion;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares periodic agent reports with the expected state. Records a cluster's first complete observation and the start
 * and end of drift. Confined to the leader's event loop.
 */
public final class DriftMonitor {
    /** The minimum interval between entries. */
    static final Duration PAUSE = Duration.ofSeconds(10);

    private final ClusterConfig config;
    private final Function<String, LiveNode> live;
    private final Map<String, Sighting> doubted = new HashMap<>();
    private Instant next = Instant.MIN;

    public DriftMonitor(ClusterConfig config, Function<String, LiveNode> live) {
        this.config = config;
        this.live = live;
    }

    /** Drift that was observed once. A second observation must confirm it. */
    private record Sighting(List<String> drift, Instant at) {}

    /** The entry to propose now, if any. */
    public Optional<Entry> detect(CoordinatorState s, Instant now) {
        if (now.isBefore(next)) {
            return Optional.empty();
        }
        SortedMap<String, RecordedNode> changed = new TreeMap<>();
        for (Inventory.Cluster c : config.inventory().clusters()) {
            if (s.active(c.name()).isEmpty()
                    && HostExclusion.patching(s, c.name()).isEmpty()
                    && drifts(c)) {
                first(s, c, now, changed);
                Set<String> down = down(c, live);
                c.nodeNames().forEach(n -> compare(s, n, down, changed));
            } else {
                c.nodeNames().forEach(doubted::remove);
            }
        }
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        next = now.plus(PAUSE);
        return Optional.of(new Entry.NodesRecorded(s.inventory(), changed));
    }

    /** Records a cluster for the first time once all its nodes serve and see each other, and it has no leftovers. */
    private void first(CoordinatorState s, Inventory.Cluster c, Instant now, SortedMap<String, RecordedNode> changed) {
        List<String> unknown = c.nodeNames().stream()
                .filter(n -> !s.clusterFacts().recorded().containsKey(n))
                .toList();
        if (unknown.isEmpty() || !s.clusterFacts().leftOver(c.name()).isEmpty()) {
            return;
        }
        Instant since = s.rolloutsOf(c.name())
                .flatMap(r -> r.status().endedAt().stream())
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
        Map<String, NodeObservation> view = new TreeMap<>();
        c.nodeNames()
                .forEach(n -> seen(n).filter(o -> o.healthy() && o.version().isPresent() && o.at().isAfter(since))
                        .ifPresent(o -> view.put(n, o)));
        if (view.size() == c.nodes().size()
                && MembershipCheck.disagreements(c, view).isEmpty()) {
            unknown.forEach(n -> changed.put(
                    n,
                    Drift.record(
                            Objects.requireNonNull(view.get(n)), live.apply(n).recipeDigest(), now, "", "")));
        }
    }

    private void compare(CoordinatorState s, String node, Set<String> down, SortedMap<String, RecordedNode> changed) {
        RecordedNode recorded = s.clusterFacts().recorded().get(node);
        Optional<NodeObservation> o = seen(node).filter(x -> x.version().isPresent());
        if (recorded == null || o.isEmpty() || !o.get().at().isAfter(recorded.at())) {
            return;
        }
        List<String> drift = Drift.of(recorded, o.get(), comparedDigest(live.apply(node), config.recipes()), down);
        if (drift.equals(recorded.drift())) {
            doubted.remove(node);
            return;
        }
        Sighting before = doubted.get(node);
        if (before == null || !before.drift().equals(drift)) {
            doubted.put(node, new Sighting(drift, o.get().at()));
        } else if (o.get().at().isAfter(before.at())) {
            doubted.remove(node);
            changed.put(node, recorded.drifting(drift, before.at()));
        }
    }

    /** A built-in recipe changes when Rota is upgraded, which is no drift of the node: then there is nothing to compare. */
    private static String comparedDigest(LiveNode node, Recipes recipes) {
        boolean builtIn = Stream.concat(Stream.of(node.recipeDigest()), node.recipeRevisions().stream())
                .anyMatch(digest -> recipes.find(node.recipe(), digest)
                        .filter(Recipes::isBuiltIn)
                        .isPresent());
        return builtIn ? "" : node.recipeDigest();
    }

    private Optional<NodeObservation> seen(String node) {
        LiveNode n = live.apply(node);
        return n.connected() ? n.observation() : Optional.empty();
    }

    private static SortedMap<String, List<String>> drift(
            CoordinatorState s,
            Inventory.Cluster cluster,
            Map<String, NodeObservation> view,
            Function<String, LiveNode> live,
            Recipes recipes) {
        SortedMap<String, List<String>> all = new TreeMap<>();
        Set<String> down = down(cluster, live);
        for (String n : cluster.nodeNames()) {
            RecordedNode recorded = s.clusterFacts().recorded().get(n);
            NodeObservation o = view.get(n);
            if (recorded != null && o != null) {
                all.put(n, Drift.of(recorded, o, comparedDigest(live.apply(n), recipes), down));
            }
        }
        return all;
    }

    /** The member names of the nodes whose product is not running or whose agent is disconnected. */
    private static Set<String> down(Inventory.Cluster cluster, Function<String, LiveNode> live) {
        return cluster.nodeNames().stream()
                .map(live)
                .filter(n -> !n.connected()
                        || n.observation().flatMap(NodeObservation::version).isEmpty())
                .map(n -> n.observation().map(NodeObservation::member).orElse(Drift.UNNAMED))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Why drift prevents creating or applying a plan for the observed cluster; empty if it does not. */
    public static Optional<String> refusal(
            CoordinatorState s,
            Inventory.Cluster cluster,
            Map<String, NodeObservation> view,
            Function<String, LiveNode> live,
            Recipes recipes) {
        return drifts(cluster)
                ? Drift.refusal(cluster.name(), drift(s, cluster, view, live, recipes))
                : Optional.empty();
    }

    /** On a host that runs only Rota, the version changes with every self-upgrade. */
    private static boolean drifts(Inventory.Cluster cluster) {
        return !cluster.recipe().equals(Recipes.ROTA);
    }
}

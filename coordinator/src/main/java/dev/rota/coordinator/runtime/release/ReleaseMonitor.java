package dev.rota.coordinator.runtime.release;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.ObservedReleases;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Watches which releases the clusters run, on the leader. It records a veto when a node steps back, and the time for which a release has
 * served on a cluster that a policy follows. Confined to the event loop.
 */
public final class ReleaseMonitor {
    /** After a longer time between two ticks, the process was not watching. */
    private static final Duration MAX_GAP = Duration.ofSeconds(10);

    /** A trial's time is saved in this many parts, and at least hourly. A failover loses the unsaved part. */
    private static final int PARTS = 10;

    private static final Duration MAX_UNSAVED = Duration.ofHours(1);
    private static final int MAX_TRIALS = 100;

    private final Map<String, Count> counts = new HashMap<>();
    private final Set<String> saving = new HashSet<>();

    /** The reports that this member had before it became the leader. */
    private final Map<String, NodeObservation> outdated = new HashMap<>();

    private final StateReader state;
    private final ClusterConfig config;
    private final CoordinatorMembers members;
    private final AgentRegistry agents;
    private final ReleaseWatches watches;
    private final Executor loop;
    private final Clock clock;

    /** {@code at} is the monotonic time of the last tick. */
    private record Count(Version release, Duration unsaved, Duration at) {}

    public ReleaseMonitor(
            StateReader state,
            ClusterConfig config,
            CoordinatorMembers members,
            AgentRegistry agents,
            ReleaseWatches watches,
            Executor loop,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.members = members;
        this.agents = agents;
        this.watches = watches;
        this.loop = loop;
        this.clock = clock;
    }

    /** Call on every member. */
    public void tick() {
        for (Inventory.Cluster cluster : config.inventory().clusters()) {
            if (!members.leads()) {
                counts.remove(cluster.name());
                cluster.nodeNames()
                        .forEach(node -> agents.node(node).observation().ifPresent(o -> outdated.put(node, o)));
            } else if (!saving.contains(cluster.name())) {
                List<Duration> trials = config.releases().policies().values().stream()
                        .flatMap(p -> p.after().stream())
                        .filter(t -> t.cluster().equals(cluster.name()))
                        .map(ReleasePolicy.Trial::time)
                        .toList();
                if (!trials.isEmpty() || state.get().registry().watch(cluster).isPresent()) {
                    watch(cluster, trials);
                }
            }
        }
    }

    private void watch(Inventory.Cluster cluster, List<Duration> trials) {
        boolean changing = state.get()
                .active(cluster.name())
                .filter(r -> !FirstChange.ahead(r) && !r.plan().operation().keepsReleaseAndData())
                .isPresent();
        Map<String, Version> seen = new TreeMap<>();
        cluster.nodeNames()
                .forEach(node -> report(node)
                        .filter(o -> !changing)
                        .flatMap(NodeObservation::version)
                        .ifPresent(v -> seen.put(node, v)));
        Optional<Version> common = seen.size() == cluster.nodes().size()
                        && Set.copyOf(seen.values()).size() == 1
                ? seen.values().stream().findFirst()
                : Optional.empty();
        ReleaseRecords stored = state.get().registry().releases();
        Optional<Count> due = count(
                cluster,
                trials,
                common.filter(v -> !trials.isEmpty()
                        && cluster.nodeNames().stream()
                                .allMatch(node -> report(node)
                                        .filter(NodeObservation::healthy)
                                        .isPresent())));
        Optional<Version> reinstalled = common.filter(v -> stored.vetoes(cluster.recipe(), cluster.name()).stream()
                .anyMatch(veto -> veto.version().equals(v)));
        if (due.isPresent()
                || reinstalled.isPresent()
                || !stored.of(cluster).nodes().entrySet().containsAll(seen.entrySet())) {
            saving.add(cluster.name());
            // After a failure, the next tick finds the same difference.
            var unused = watches.update(
                            cluster,
                            records -> updated(
                                    reinstalled
                                            .map(v -> records.lifted(cluster.recipe(), cluster.name(), v))
                                            .orElse(records),
                                    cluster,
                                    seen,
                                    due))
                    .whenCompleteAsync((done, failure) -> saving.remove(cluster.name()), loop);
        }
    }

    private Optional<NodeObservation> report(String node) {
        LiveNode live = agents.node(node);
        return live.observation().filter(o -> live.connected() && !o.equals(outdated.get(node)));
    }

    /** Counts the time since the last tick if one release has served at both, and returns the time that is due to be saved. */
    private Optional<Count> count(Inventory.Cluster cluster, List<Duration> trials, Optional<Version> serving) {
        Duration now = clock.passed();
        Count last = counts.remove(cluster.name());
        serving.ifPresent(release -> counts.put(cluster.name(), new Count(release, Duration.ZERO, now)));
        if (last == null
                || !serving.equals(Optional.of(last.release()))
                || now.minus(last.at()).compareTo(MAX_GAP) > 0) {
            return Optional.ofNullable(last);
        }
        Count count = new Count(last.release(), last.unsaved().plus(now.minus(last.at())), now);
        ObservedReleases.TrialRun saved =
                state.get().registry().releases().of(cluster).trials().get(count.release());
        if (saved == null
                || count.unsaved().compareTo(MAX_UNSAVED) >= 0
                || trials.stream()
                        .filter(needed -> needed.compareTo(saved.time()) > 0)
                        .anyMatch(needed -> needed.compareTo(saved.time().plus(count.unsaved())) <= 0
                                || needed.compareTo(count.unsaved().multipliedBy(PARTS)) <= 0)) {
            return Optional.of(count);
        }
        counts.put(cluster.name(), count);
        return Optional.empty();
    }

    private ReleaseRecords updated(
            ReleaseRecords before, Inventory.Cluster cluster, Map<String, Version> seen, Optional<Count> due) {
        ObservedReleases old = before.of(cluster);
        NavigableMap<Version, ObservedReleases.TrialRun> trials = new TreeMap<>(old.trials());
        due.ifPresent(count -> trials.merge(
                count.release(),
                new ObservedReleases.TrialRun(
                        count.unsaved().truncatedTo(ChronoUnit.MILLIS),
                        state.get()
                                .release(cluster.recipe(), count.release())
                                .map(r -> r.artifact().sha256())
                                .orElse("")),
                (saved, more) -> new ObservedReleases.TrialRun(saved.time().plus(more.time()), saved.sha256())));
        if (trials.size() > MAX_TRIALS) {
            trials.pollFirstEntry();
        }
        ReleaseRecords records = before;
        Map<String, Version> nodes = new TreeMap<>(old.nodes());
        nodes.keySet().retainAll(Set.copyOf(cluster.nodeNames()));
        for (Map.Entry<String, Version> now : seen.entrySet()) {
            Version earlier = nodes.put(now.getKey(), now.getValue());
            if (earlier != null && earlier.compareTo(now.getValue()) > 0) {
                trials.tailMap(now.getValue(), false).clear();
                records = records.with(new ReleaseVeto(
                        cluster.recipe(),
                        cluster.name(),
                        earlier,
                        ReleaseVeto.Cause.REVERTED,
                        "node " + now.getKey() + " returned to " + now.getValue(),
                        "",
                        clock.now().truncatedTo(ChronoUnit.MICROS)));
            }
        }
        return records.with(cluster.name(), new ObservedReleases(cluster.recipe(), nodes, trials, old.files()));
    }
}

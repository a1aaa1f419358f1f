package dev.rota.coordinator.runtime.drift;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.domain.monitoring.SmokeAlarms;
import dev.rota.coordinator.explain.SmokeAlarmText;
import dev.rota.coordinator.history.ClusterActivity;
import dev.rota.coordinator.history.ClusterActivity.Change;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the smoke tests of the clusters that no rollout occupies, and records and announces the failures that persist. It writes to the
 * journal only when an alarm begins or ends. Confined to the leader's event loop.
 */
public final class SmokeMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SmokeMonitor.class);
    private static final Duration PASS = Duration.ofSeconds(5);

    /** Spreads the logins of a large cluster over a minute. */
    private static final int MAX_NODES_IN_PASS = 100;

    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final ObservationRounds rounds;
    private final Proposer proposer;
    private final Clock clock;
    private final Map<String, NodeRetests> nodes = new HashMap<>();
    private Optional<Duration> lastPass = Optional.empty();
    private CoordinatorState summarized = CoordinatorState.empty();
    private Map<String, ClusterActivity> activity = Map.of();

    public SmokeMonitor(
            StateReader state,
            ClusterConfig config,
            AgentRegistry agents,
            ObservationRounds rounds,
            Proposer proposer,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.rounds = rounds;
        this.proposer = proposer;
        this.clock = clock;
    }

    /** Forgets what was seen before a change of leader. */
    public void reset() {
        nodes.clear();
    }

    /** Call it periodically while this member leads. */
    public void tick() {
        Duration passed = clock.passed();
        boolean early =
                lastPass.filter(last -> passed.minus(last).compareTo(PASS) < 0).isPresent();
        if (early || !config.keepsSmokeAlarms()) {
            return;
        }
        lastPass = Optional.of(passed);
        Inventory inventory = config.inventory();
        if (nodes.size() > inventory.nodeCount()) {
            nodes.clear();
        }
        for (Inventory.Cluster cluster : inventory.clusters()) {
            interval(cluster).ifPresent(usual -> retest(cluster, usual));
        }
        for (String name : alarmed()) {
            Set<String> watched = Set.copyOf(inventory
                    .cluster(name)
                    .filter(cluster -> interval(cluster).isPresent())
                    .map(Inventory.Cluster::nodeNames)
                    .orElse(List.of()));
            record(name, List.of(), (node, alarm) -> !watched.contains(node));
        }
    }

    /** Ends the alarms that any run of the tests disproves, such as that of the doctor or of a rollback's gate. */
    public void tested(Map<String, NodeObservation> view) {
        for (String cluster : alarmed()) {
            record(cluster, List.of(), verdict(cluster, view)::recovered);
        }
    }

    private List<String> alarmed() {
        return state.get().registry().smokeAlarms().entrySet().stream()
                .filter(entry -> !entry.getValue().open().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<Duration> interval(Inventory.Cluster cluster) {
        return config.checks(cluster.name())
                .retest()
                .filter(any -> !cluster.recipe().equals(Recipes.ROTA));
    }

    private ClusterActivity activity(String cluster) {
        CoordinatorState now = state.get();
        if (!now.rollouts().equals(summarized.rollouts())) {
            activity = ClusterActivity.of(now);
        }
        summarized = now;
        return activity.getOrDefault(cluster, ClusterActivity.NONE);
    }

    private void retest(Inventory.Cluster cluster, Duration usual) {
        String name = cluster.name();
        ClusterActivity before = activity(name);
        if (before.busy()) {
            cluster.nodeNames().forEach(node -> retests(name, node, usual).interrupted());
            return;
        }
        Instant now = clock.now();
        Duration passed = clock.passed();
        Optional<Change> change = before.change().filter(c -> c.recent(now));
        SmokeAlarms alarms = state.get().registry().smokeAlarms(name);
        Set<String> leftOut = state.get().clusterFacts().leftOver(name).stream()
                .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                .map(Compensation::node)
                .collect(Collectors.toSet());
        List<String> due = cluster.nodeNames().stream()
                .filter(node -> retests(name, node, usual)
                        .due(passed, now, change, alarms.of(node).toList(), usual))
                .filter(node -> agents.node(node).connected() && !leftOut.contains(node))
                .limit(MAX_NODES_IN_PASS)
                .toList();
        if (!due.isEmpty()) {
            due.forEach(node -> retests(name, node, usual).started(change));
            rounds.retest(due, view -> judge(name, due, before, view));
        }
    }

    /** The first runs of different clusters, such as the projects of one server, are spread over the interval. */
    private NodeRetests retests(String cluster, String node, Duration usual) {
        return nodes.computeIfAbsent(node, any -> {
            long offset = Math.floorMod(cluster.hashCode() * 2_654_435_761L, usual.toSeconds());
            return new NodeRetests(clock.passed().plusSeconds(offset));
        });
    }

    private void judge(String cluster, List<String> asked, ClusterActivity before, Map<String, NodeObservation> view) {
        ClusterActivity after = activity(cluster);
        boolean undisturbed = !after.busy()
                && after.change().map(Change::at).equals(before.change().map(Change::at));
        RetestVerdict verdict = verdict(cluster, undisturbed ? view : Map.of());
        List<SmokeAlarm> persisting = new ArrayList<>();
        for (String node : asked) {
            NodeRetests retests = nodes.get(node);
            if (retests != null) {
                retests.finished(clock.passed(), clock.now(), verdict.newFailures(node))
                        .forEach((failure, since) -> persisting.add(verdict.alarm(node, failure, since)));
            }
        }
        record(cluster, persisting, (node, alarm) -> false);
    }

    private RetestVerdict verdict(String cluster, Map<String, NodeObservation> view) {
        return new RetestVerdict(
                view,
                state.get().registry().smokeAlarms(cluster),
                activity(cluster).change(),
                clock.now());
    }

    private void record(String cluster, List<SmokeAlarm> persisting, BiPredicate<String, SmokeAlarm> gone) {
        SmokeAlarms known = state.get().registry().smokeAlarms(cluster);
        if (!persisting.isEmpty() || !known.without(gone).equals(known)) {
            proposer.after(
                    proposer.submit(() -> propose(cluster, persisting, gone)),
                    () -> {},
                    failure -> LOG.warn("cannot record the smoke tests of {}: {}", cluster, Futures.reason(failure)));
        }
    }

    private String propose(String cluster, List<SmokeAlarm> persisting, BiPredicate<String, SmokeAlarm> gone)
            throws Refusal {
        SmokeAlarms before = state.get().registry().smokeAlarms(cluster);
        SmokeAlarms after = before.without(gone);
        for (SmokeAlarm failure : persisting) {
            if (after.isNews(failure)) {
                after = after.afterNotification();
                announce(cluster, after.notified(), failure.change(), persisting);
            }
            after = after.with(failure);
        }
        if (after.equals(before)) {
            return cluster;
        }
        if (after.open().isEmpty()) {
            proposer.onCommit(() -> LOG.info("the alarm about the smoke tests of {} has ended", cluster));
        }
        return proposer.propose(
                new Entry.RegistryChanged("", cluster, state.get().registry().withSmokeAlarms(cluster, after)));
    }

    /** It precedes the alarm in the journal. If only this entry is committed, its id keeps the next leader from repeating it. */
    private void announce(String cluster, int number, String change, List<SmokeAlarm> persisting) throws Refusal {
        List<SmokeAlarm> incident =
                persisting.stream().filter(a -> a.change().equals(change)).toList();
        String text = new SmokeAlarmText(state.get(), cluster, incident).notice();
        String id = Entry.Announced.SMOKE_FAILED + cluster + "/" + number + "/" + change;
        proposer.propose(new Entry.Announced(id, cluster, text, clock.now()));
        proposer.onCommit(() -> LOG.warn("{}", text));
    }
}

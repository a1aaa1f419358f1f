package dev.rota.coordinator.runtime.planning;

import com.google.common.collect.Lists;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.ledger.ReleaseHistory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides which releases are available to a cluster, and whether its release policy permits one. Thread-safe. */
public final class PolicyConditions {
    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final Clock clock;

    public PolicyConditions(StateReader state, ClusterConfig config, AgentRegistry agents, Clock clock) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.clock = clock;
    }

    /** The release of each node as last observed, or else as recorded. Nodes with neither are absent. */
    public SortedMap<String, Version> versions(Inventory.Cluster cluster) {
        SortedMap<String, Version> versions = new TreeMap<>();
        for (String node : cluster.nodeNames()) {
            agents.node(node)
                    .observation()
                    .flatMap(NodeObservation::version)
                    .or(() -> recorded(node).map(RecordedNode::version))
                    .ifPresent(v -> versions.put(node, v));
        }
        return versions;
    }

    public Optional<Version> oldest(Inventory.Cluster cluster) {
        return versions(cluster).values().stream().min(Comparator.naturalOrder());
    }

    /** The offers that are newer than a node's release and not withdrawn, oldest first. */
    public List<Version> available(Inventory.Cluster cluster, Collection<Version> offers) {
        return oldest(cluster).stream()
                .flatMap(running -> offers.stream().filter(v -> v.compareTo(running) > 0))
                .filter(v -> state.get()
                        .release(cluster.recipe(), v)
                        .flatMap(Release::withdrawn)
                        .isEmpty())
                .sorted()
                .toList();
    }

    /** The newest release that the policy permits now. Otherwise the refusal explains the newest one that it is meant for. */
    public Version choose(Inventory.Cluster cluster, ReleasePolicy policy, ReleaseWatch watch) throws Refusal {
        Version from =
                oldest(cluster).orElseThrow(() -> blocked("no node of " + cluster.name() + " reports its version"));
        if (!state.get().calendar().windows().containsKey(policy.window())) {
            throw blocked("there is no window " + policy.window() + "; create it with 'rota windows add'");
        }
        if (policy.after().isPresent()) {
            var unused = trialCluster(cluster, policy.after().get());
        }
        List<Refusal> refusals = new ArrayList<>();
        for (Version to : Lists.reverse(available(cluster, watch.offers().keySet()))) {
            try {
                if (covers(cluster, policy, from, to)) {
                    require(cluster, policy, List.of(from, to));
                    requireHealthy(cluster);
                    requireOneRelease(cluster);
                    return to;
                }
            } catch (Refusal no) {
                refusals.add(no);
            }
        }
        throw refusals.stream()
                .findFirst()
                .orElseGet(() -> waits(
                        "no " + (policy.patchesOnly() ? "patch " : "") + "release after " + from + " is available"));
    }

    /** Refuses a plan of the policy that the policy no longer permits. */
    void require(Plan plan) throws Refusal {
        Inventory.Cluster cluster = config.cluster(plan.cluster());
        ReleasePolicy policy = config.releases()
                .policy(cluster.name())
                .filter(p -> plan.options().binding().map(WindowBinding::window).equals(Optional.of(p.window())))
                .filter(p -> covers(cluster, p, plan.from(), plan.to()))
                .orElseThrow(() -> PlanPreconditions.stale(plan, "the release policy was removed or changed"));
        require(cluster, policy, plan.path());
    }

    private boolean covers(Inventory.Cluster cluster, ReleasePolicy policy, Version from, Version to) {
        return !policy.patchesOnly()
                || config.recipes()
                        .find(cluster.recipe())
                        .filter(r -> to.sameSeries(from, r.seriesParts()))
                        .isPresent();
    }

    private void require(Inventory.Cluster cluster, ReleasePolicy policy, List<Version> path) throws Refusal {
        Version to = path.get(path.size() - 1);
        requireNoFailure(cluster, path);
        Instant ripe = state.get()
                .registry()
                .watch(cluster)
                .map(watch -> watch.offers().get(to))
                .orElseThrow(() -> blocked("the source no longer offers " + to))
                .plus(policy.minAge());
        if (policy.after().isPresent()) {
            requireTrial(cluster, policy.after().get(), path);
        }
        if (clock.now().isBefore(ripe)) {
            throw waits(to + " is too recent until " + ripe.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private void requireNoFailure(Inventory.Cluster cluster, List<Version> path) throws Refusal {
        for (Version release : path.subList(1, path.size())) {
            Optional<RolloutState> failure = history(cluster).failure(release);
            if (failure.isPresent()) {
                throw blocked(release + " was aborted or rolled back on " + cluster.name() + " (rollout "
                        + failure.get().id() + "), so only an operator can try it again");
            }
        }
    }

    private void requireTrial(Inventory.Cluster cluster, ReleasePolicy.Trial trial, List<Version> path) throws Refusal {
        Version to = path.get(path.size() - 1);
        Inventory.Cluster first = trialCluster(cluster, trial);
        requireNoFailure(first, path);
        Optional<RolloutState> busy = state.get().active(first.name()).filter(r -> !FirstChange.ahead(r));
        if (busy.isPresent()) {
            throw waits("rollout " + busy.get().id() + " of " + first.name() + " has not ended");
        }
        requireHealthy(first);
        int ahead = oldest(first).map(v -> v.compareTo(to)).orElse(-1);
        boolean recorded = first.nodeNames().stream()
                .allMatch(node -> recorded(node)
                        .filter(r -> r.version().equals(to) && !clock.now().isBefore(r.at().plus(trial.time())))
                        .isPresent());
        // A restart renews the records, and the cluster may have moved to a newer release.
        boolean ran = history(first)
                .longestRun(to, Optional.of(clock.now()).filter(now -> ahead == 0))
                .filter(run -> run.compareTo(trial.time()) >= 0)
                .isPresent();
        if (ahead < 0 || !((recorded && ahead == 0) || ran)) {
            throw waits(to + " has not run on " + first.name() + " for " + DurationText.text(trial.time()));
        }
        requireOneRelease(first);
    }

    private Inventory.Cluster trialCluster(Inventory.Cluster cluster, ReleasePolicy.Trial trial) throws Refusal {
        return config.inventory()
                .cluster(trial.cluster())
                .filter(c -> c.recipe().equals(cluster.recipe()))
                .orElseThrow(
                        () -> blocked("there is no cluster " + trial.cluster() + " that runs " + cluster.recipe()));
    }

    private void requireHealthy(Inventory.Cluster cluster) throws Refusal {
        for (String node : cluster.nodeNames()) {
            LiveNode live = agents.node(node);
            if (!live.connected()
                    || live.observation().filter(NodeObservation::healthy).isEmpty()) {
                throw blocked("node " + node + " is not known to be healthy; see 'rota why " + node + "'");
            }
        }
    }

    private void requireOneRelease(Inventory.Cluster cluster) throws Refusal {
        if (versions(cluster).values().stream().distinct().count() > 1) {
            throw blocked("the nodes of " + cluster.name() + " run different releases");
        }
    }

    private ReleaseHistory history(Inventory.Cluster cluster) {
        return new ReleaseHistory(state.get(), cluster.name(), cluster.recipe());
    }

    private Optional<RecordedNode> recorded(String node) {
        return Optional.ofNullable(state.get().clusterFacts().recorded().get(node));
    }

    /** An obstacle that ends without an operator. */
    public static Refusal waits(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.POLICY_WAITS, sentence);
    }

    public static Refusal blocked(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.POLICY_BLOCKED, sentence);
    }
}

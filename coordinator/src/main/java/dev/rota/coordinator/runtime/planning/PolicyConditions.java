package dev.rota.coordinator.runtime.planning;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.catalogue.ObservedReleases;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.ledger.ReleaseHistory;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.PathFinder;
import dev.rota.coordinator.plan.path.PathResult;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        return oldest(cluster)
                .map(running -> available(cluster, offers, running))
                .orElse(List.of());
    }

    public List<Version> available(Inventory.Cluster cluster, Collection<Version> offers, Version from) {
        List<Version> withdrawn = Withdrawals.of(state.get(), cluster.recipe()).stream()
                .map(Release::version)
                .toList();
        return offers.stream()
                .filter(v -> v.compareTo(from) > 0 && !withdrawn.contains(v))
                .sorted()
                .toList();
    }

    /** The releases that an upgrade would install, if the available ones were in the catalogue. */
    public List<Version> path(Inventory.Cluster cluster, List<Version> available, Version from, Version to)
            throws Refusal {
        List<Version> installable = new ArrayList<>(available);
        List<Version> withdrawn = new ArrayList<>();
        Withdrawals.withCatalogue(state.get(), cluster.recipe())
                .forEach(r -> (r.withdrawn().isPresent() ? withdrawn : installable).add(r.version()));
        PathResult path = PathFinder.find(
                config.recipes().find(cluster.recipe()).orElseThrow(), from, to, installable, withdrawn, false);
        if (path instanceof PathResult.Refused no) {
            throw new Refusal(Refusal.Kind.REFUSED, no.code(), no.sentence());
        }
        return ((PathResult.Found) path).hops().stream().map(Hop::to).toList();
    }

    /** The releases that the policy permits now, newest first. Without any, the refusal explains the newest one that it is meant for. */
    public List<Version> choose(Inventory.Cluster cluster, ReleasePolicy policy, ReleaseWatch watch) throws Refusal {
        Version from = running(cluster);
        if (!state.get().calendar().windows().containsKey(policy.window())) {
            throw blocked("there is no window " + policy.window() + "; create it with 'rota windows add'");
        }
        List<Version> permitted = permitted(new Evaluation(cluster, policy, from, watch.offers()));
        requireHealthy(cluster);
        requireOneRelease(cluster);
        return permitted;
    }

    /**
     * The releases that {@code to: latest} may install now, newest first, under the conditions of the cluster's policy if it has one.
     *
     * @param offers when each release was published
     * @throws Refusal with {@code ALREADY_THERE} if no newer release is permitted
     */
    public List<Version> latest(Inventory.Cluster cluster, Map<Version, Instant> offers) throws Refusal {
        ReleasePolicy policy = config.releases()
                .policy(cluster.name())
                .orElseGet(() -> new ReleasePolicy("", false, Duration.ZERO, Optional.empty(), false));
        requireOneRelease(cluster);
        Evaluation evaluation = new Evaluation(cluster, policy, running(cluster), offers);
        try {
            return permitted(evaluation);
        } catch (Refusal no) {
            boolean excludedByPolicy = Stream.of(
                            RefusalCode.POLICY_WAITS, RefusalCode.POLICY_BLOCKED, RefusalCode.PLAN_REJECTED)
                    .anyMatch(code -> code.matches(no.code()));
            throw excludedByPolicy
                    ? new Refusal(Refusal.Kind.REFUSED, RefusalCode.ALREADY_THERE, String.valueOf(no.getMessage()))
                    : no;
        }
    }

    private Version running(Inventory.Cluster cluster) throws Refusal {
        return oldest(cluster).orElseThrow(() -> blocked("no node of " + cluster.name() + " reports its version"));
    }

    /** The releases that meet the conditions, newest first. There is at least one. */
    private List<Version> permitted(Evaluation evaluation) throws Refusal {
        Inventory.Cluster cluster = evaluation.cluster;
        ReleasePolicy policy = evaluation.policy;
        Version from = evaluation.from;
        List<Version> available = available(cluster, evaluation.offers.keySet());
        List<Refusal> refusals = new ArrayList<>();
        List<Version> permitted = new ArrayList<>();
        for (Version to : Lists.reverse(available)) {
            if (!covers(cluster, policy, from, to)) {
                continue;
            }
            try {
                // The target alone rules most releases out, without the search for a path.
                evaluation.require(List.of(to));
                evaluation.require(path(cluster, available, from, to));
                permitted.add(to);
            } catch (Refusal no) {
                refusals.add(no);
            }
        }
        if (!permitted.isEmpty()) {
            return permitted;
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
        List<DataPlace> unrestored =
                DataInventory.preventingRollback(plan, state.get().registry().acceptedData(cluster.name()));
        if (!unrestored.isEmpty() && !policy.allowsPartialRollback()) {
            throw blocked("a rollback could not restore "
                    + unrestored.stream().map(DataPlace::described).collect(Collectors.joining(", ")) + "; upgrade "
                    + cluster.name() + " yourself, or back that up and run: "
                    + DataAcceptance.command(cluster.name(), unrestored));
        }
        new Evaluation(
                        cluster,
                        policy,
                        plan.from(),
                        state.get()
                                .registry()
                                .watch(cluster)
                                .map(ReleaseWatch::offers)
                                .orElseGet(TreeMap::new))
                .require(plan.path().subList(1, plan.path().size()));
    }

    private boolean covers(Inventory.Cluster cluster, ReleasePolicy policy, Version from, Version to) {
        return !policy.patchesOnly() || sameSeries(cluster, from, to);
    }

    private boolean sameSeries(Inventory.Cluster cluster, Version one, Version other) {
        return config.recipes()
                .find(cluster.recipe())
                .filter(r -> one.sameSeries(other, r.versioning().seriesParts()))
                .isPresent();
    }

    /** The conditions of one policy, for upgrades from one release. */
    private final class Evaluation {
        private final Inventory.Cluster cluster;
        private final ReleasePolicy policy;
        private final Version from;
        private final Map<Version, Instant> offers;
        private final NavigableMap<Version, ReleaseVeto> vetoes;

        Evaluation(Inventory.Cluster cluster, ReleasePolicy policy, Version from, Map<Version, Instant> offers)
                throws Refusal {
            this.cluster = cluster;
            this.policy = policy;
            this.from = from;
            this.offers = offers;
            this.vetoes = vetoes(cluster, from);
            if (policy.after().isPresent()) {
                var unused = trialCluster(cluster, policy.after().get());
            }
        }

        /** {@code path} has the releases to install, in order. */
        void require(List<Version> path) throws Refusal {
            Version to = path.get(path.size() - 1);
            requireNoVeto(vetoes, path);
            Instant published = published(to, to);
            for (ReleaseVeto veto : vetoes.tailMap(to, false).descendingMap().values()) {
                if (!spares(veto, to, published)) {
                    throw refusal(
                            veto, ", so the policy waits for a newer release; only an operator can install " + to);
                }
            }
            if (policy.after().isPresent()) {
                requireTrial(policy.after().get(), path, to);
            }
            for (Version release : Lists.reverse(path)) {
                Instant ripe = published(release, to).plus(policy.minAge());
                if (clock.now().isBefore(ripe)) {
                    throw waits(name(release, to) + " is too recent until " + ripe.truncatedTo(ChronoUnit.SECONDS));
                }
            }
        }

        /** A veto on another series does not end the patches of the running one. */
        private boolean spares(ReleaseVeto veto, Version to, Instant published) {
            return sameSeries(cluster, from, to)
                    && !sameSeries(cluster, from, veto.version())
                    && (published.isAfter(veto.at())
                            || (veto.cause() == ReleaseVeto.Cause.REJECTED && policy.patchesOnly()));
        }

        /** A release on the way may come from an operator. A file that replaces another is as young as the replacement. */
        private Instant published(Version release, Version to) throws Refusal {
            Instant first = Optional.ofNullable(offers.get(release))
                    .or(() -> state.get()
                            .release(cluster.recipe(), release)
                            .filter(r -> !release.equals(to) && !r.addedBy().equals(ReleasePolicy.AUTHOR))
                            .map(r -> r.released()
                                    .map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant())
                                    .orElse(r.addedAt())))
                    .orElseThrow(() -> blocked("the source no longer offers " + release
                            + (release.equals(to) ? "" : ", which is on the way to " + to)));
            ReleaseRecords records = state.get().registry().releases();
            return Optional.ofNullable(records.of(cluster).files().get(release))
                    .filter(file -> state.get()
                            .release(cluster.recipe(), release)
                            .filter(records::replaced)
                            .isEmpty())
                    .map(ObservedReleases.SourceFile::changedAt)
                    .filter(first::isBefore)
                    .orElse(first);
        }

        private void requireTrial(ReleasePolicy.Trial trial, List<Version> path, Version to) throws Refusal {
            Inventory.Cluster first = trialCluster(cluster, trial);
            Optional<RolloutState> busy = state.get().active(first.name()).filter(r -> !FirstChange.ahead(r));
            if (busy.isPresent()) {
                throw waits("rollout " + busy.get().id() + " of " + first.name() + " has not ended");
            }
            requireNoVeto(vetoes(first, to), path);
            requireHealthy(first);
            boolean reached = oldest(first).filter(v -> v.compareTo(to) >= 0).isPresent();
            for (Version release : Lists.reverse(path)) {
                // A stepping stone runs only for minutes there too.
                boolean passed = !release.equals(to)
                        && history(first).upgradesThrough(release).stream()
                                .anyMatch(p -> !p.to().equals(release)
                                        && p.hops().stream()
                                                .anyMatch(hop -> hop.to().equals(release)
                                                        && sameFile(
                                                                release,
                                                                hop.artifact().sha256())));
                ObservedReleases.TrialRun run =
                        state.get().registry().releases().of(first).trials().get(release);
                if (!passed && run != null && !sameFile(release, run.sha256())) {
                    throw blocked(first.name() + " has run another file of " + release
                            + " than the catalogue has, so only an operator can install it");
                }
                if (!reached || (!passed && (run == null || run.time().compareTo(trial.time()) < 0))) {
                    String sentence = name(release, to) + " has not run on " + first.name() + " for "
                            + DurationText.text(trial.time());
                    throw release.equals(to)
                            ? waits(sentence)
                            : blocked(sentence + ", so only an operator can install it");
                }
            }
            requireOneRelease(first);
        }

        private boolean sameFile(Version release, String sha256) {
            return sha256.isEmpty()
                    || state.get().release(cluster.recipe(), release).stream()
                            .allMatch(r -> r.artifact().sha256().equals(sha256));
        }
    }

    private NavigableMap<Version, ReleaseVeto> vetoes(Inventory.Cluster cluster, Version assumed) {
        return history(cluster)
                .vetoes(versions(cluster).values().stream()
                        .max(Comparator.naturalOrder())
                        .orElse(assumed));
    }

    private static void requireNoVeto(Map<Version, ReleaseVeto> vetoes, List<Version> path) throws Refusal {
        for (Version release : path) {
            ReleaseVeto veto = vetoes.get(release);
            if (veto != null) {
                throw refusal(veto, ", so only an operator can try it again");
            }
        }
    }

    private static Refusal refusal(ReleaseVeto veto, String consequence) {
        return new Refusal(
                Refusal.Kind.REFUSED,
                veto.cause() == ReleaseVeto.Cause.REJECTED ? RefusalCode.PLAN_REJECTED : RefusalCode.POLICY_BLOCKED,
                veto.sentence() + consequence);
    }

    private static String name(Version release, Version to) {
        return release.equals(to) ? release.text() : release + ", on the way to " + to + ",";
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

package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Finds and fetches the releases that {@code to: latest} may mean, among those of the cluster's source and of the catalogue. Thread-safe. */
public final class LatestReleases {

    /** A step trusts a check of this age, so that it installs what the check before its window has examined. */
    private static final Duration RECENT = Duration.ofHours(2);

    private final StateReader state;
    private final ClusterConfig config;
    private final PolicyConditions conditions;
    private final Clock clock;
    private volatile Optional<Sources> sources = Optional.empty();

    /** The stored plans that only the survey of their start has found to be stale. */
    private final Set<String> discarded = ConcurrentHashMap.newKeySet();

    private record Sources(ReleaseWatches watches, ReleaseFetcher fetcher) {}

    /** How much a lookup may do. */
    public enum Lookup {
        /** Reads what is known, and changes nothing. */
        RECORDED,
        /** Checks the source unless that was done recently, and fetches the release. */
        RECENT,
        /** Checks the source, and fetches the release. */
        FRESH
    }

    public LatestReleases(StateReader state, ClusterConfig config, PolicyConditions conditions, Clock clock) {
        this.state = state;
        this.config = config;
        this.conditions = conditions;
        this.clock = clock;
    }

    /** Until this is called, only the catalogue is searched. */
    public void use(ReleaseWatches watches, ReleaseFetcher fetcher) {
        sources = Optional.of(new Sources(watches, fetcher));
    }

    /** The permitted releases, newest first. Fails with {@code ALREADY_THERE} if there is none, and if the source cannot be checked. */
    public CompletableFuture<List<Version>> find(String clusterName, Lookup lookup) {
        return CompletableFuture.completedFuture(clusterName)
                .thenApply(name -> Futures.unchecked(() -> config.cluster(name)))
                .thenCompose(cluster ->
                        watch(cluster, lookup).thenApply(watch -> Futures.unchecked(() -> permitted(cluster, watch))));
    }

    private CompletableFuture<Optional<ReleaseWatch>> watch(Inventory.Cluster cluster, Lookup lookup) {
        Optional<ReleaseWatch> known = state.get()
                .registry()
                .watch(cluster)
                .filter(watch -> watch.problem().isEmpty());
        boolean recent = known.filter(
                        watch -> clock.now().isBefore(watch.checkedAt().plus(RECENT)))
                .isPresent();
        return sources.filter(any -> lookup == Lookup.FRESH || (lookup == Lookup.RECENT && !recent))
                .map(found -> found.watches().checkAnySource(cluster))
                .orElseGet(() -> CompletableFuture.completedFuture(known));
    }

    private List<Version> permitted(Inventory.Cluster cluster, Optional<ReleaseWatch> watch) throws Refusal {
        Optional<String> problem = watch.map(ReleaseWatch::problem).filter(text -> !text.isEmpty());
        if (problem.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    RefusalCode.NO_RELEASE,
                    "the latest release for " + cluster.name() + " is unknown: " + problem.get()
                            + "; see 'rota releases check " + cluster.name() + "'");
        }
        return conditions.latest(cluster, offers(cluster, watch));
    }

    private Map<Version, Instant> offers(Inventory.Cluster cluster, Optional<ReleaseWatch> watch) {
        Map<Version, Instant> offers =
                new TreeMap<>(watch.map(ReleaseWatch::offers).orElseGet(TreeMap::new));
        for (Release release : state.get().releasesOf(cluster.recipe())) {
            // What Rota has fetched by itself counts only while the source still offers it.
            if (release.hasFile()
                    && release.version().released()
                    && !release.addedBy().equals(ReleasePolicy.AUTHOR)) {
                offers.putIfAbsent(release.version(), release.addedAt());
            }
        }
        return offers;
    }

    /** The releases after this one that the cluster could have, oldest first. */
    public List<Version> after(String clusterName, Version installed) {
        return config.inventory()
                .cluster(clusterName)
                .map(cluster -> conditions.available(
                        cluster,
                        offers(cluster, state.get().registry().watch(cluster)).keySet(),
                        installed))
                .orElse(List.of());
    }

    /** Adds a release of the source to the catalogue, as far as the lookup allows. */
    CompletableFuture<?> fetch(String clusterName, Version release, Lookup lookup) {
        Optional<Inventory.Cluster> offering = config.inventory()
                .cluster(clusterName)
                .filter(cluster -> state.get()
                        .registry()
                        .watch(cluster)
                        .filter(watch -> watch.offers().containsKey(release))
                        .isPresent());
        boolean missing = offering.flatMap(cluster -> state.get().release(cluster.recipe(), release))
                .isEmpty();
        boolean fetches = lookup == Lookup.FRESH || (lookup == Lookup.RECENT && missing);
        return fetches && offering.isPresent() && sources.isPresent()
                ? sources.get().fetcher().fetch(offering.get(), Optional.of(release), ReleasePolicy.AUTHOR)
                : CompletableFuture.completedFuture(true);
    }

    /** Keeps a plan from being chosen again if applying it shows that it is stale. */
    public <T> CompletableFuture<T> discardIfStale(Plan plan, CompletableFuture<T> applied) {
        return applied.whenComplete((rollout, failure) -> {
            if (failure != null
                    && Futures.cause(failure) instanceof Refusal no
                    && RefusalCode.STALE_PLAN.matches(no.code())) {
                discarded.retainAll(state.get().plans().keySet());
                discarded.add(plan.id());
            }
        });
    }

    boolean discarded(String plan) {
        return discarded.contains(plan);
    }
}

package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.coordinator.runtime.release.ReleaseFetcher;
import dev.rota.coordinator.runtime.release.ReleaseWatches;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Finds and fetches the release that {@code to: latest} means, among those of the cluster's source and of the catalogue. Thread-safe. */
public final class LatestReleases {

    /** A step trusts a check of this age, so that it installs what the check before its window has examined. */
    private static final Duration RECENT = Duration.ofHours(2);

    private final StateReader state;
    private final ClusterConfig config;
    private final PolicyConditions conditions;
    private final Clock clock;
    private volatile Optional<Sources> sources = Optional.empty();

    private record Sources(ReleaseWatches watches, ReleaseFetcher fetcher) {}

    /** How much a lookup may do. */
    enum Lookup {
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

    /** Fails with {@code ALREADY_THERE} if there is nothing new. A source that cannot be checked is a failure. */
    CompletableFuture<Version> find(String clusterName, Lookup lookup) {
        return CompletableFuture.completedFuture(clusterName)
                .thenApply(name -> Futures.unchecked(() -> config.cluster(name)))
                .thenCompose(cluster -> watch(cluster, lookup)
                        .thenCompose(watch -> Futures.unchecked(() -> choose(cluster, watch, lookup))));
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

    private CompletableFuture<Version> choose(Inventory.Cluster cluster, Optional<ReleaseWatch> watch, Lookup lookup)
            throws Refusal {
        Optional<String> problem = watch.map(ReleaseWatch::problem).filter(text -> !text.isEmpty());
        if (problem.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    RefusalCode.NO_RELEASE,
                    "the latest release for " + cluster.name() + " is unknown: " + problem.get()
                            + "; see 'rota releases check " + cluster.name() + "'");
        }
        Map<Version, Instant> offers =
                new TreeMap<>(watch.map(ReleaseWatch::offers).orElseGet(TreeMap::new));
        Set<Version> fromSource = Set.copyOf(offers.keySet());
        for (Release release : state.get().releasesOf(cluster.recipe())) {
            // What Rota has fetched by itself counts only while the source still offers it.
            if (release.hasFile()
                    && release.version().released()
                    && !release.addedBy().equals(ReleasePolicy.AUTHOR)) {
                offers.putIfAbsent(release.version(), release.addedAt());
            }
        }
        Version latest = conditions.latest(cluster, offers);
        boolean missing = state.get().release(cluster.recipe(), latest).isEmpty();
        return sources.filter(any ->
                        fromSource.contains(latest) && (lookup == Lookup.FRESH || (lookup == Lookup.RECENT && missing)))
                .map(found -> found.fetcher()
                        .fetch(cluster, Optional.of(latest), ReleasePolicy.AUTHOR)
                        .thenApply(ReleaseFetcher.Fetched::version))
                .orElseGet(() -> CompletableFuture.completedFuture(latest));
    }
}

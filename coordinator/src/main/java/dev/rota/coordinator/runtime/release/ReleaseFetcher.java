package dev.rota.coordinator.runtime.release;

import dev.rota.contract.Recipe;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.PathFinder;
import dev.rota.coordinator.plan.path.PathResult;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Adds a release from a cluster's source to the catalogue, with everything that the upgrade needs. Thread-safe. */
public final class ReleaseFetcher {
    private final StateReader state;
    private final ClusterConfig config;
    private final ReleaseFinder finder;
    private final ClusterObserver observer;
    private final PolicyConditions conditions;
    private final Catalogue catalogue;
    private final Clock clock;

    public ReleaseFetcher(
            StateReader state,
            ClusterConfig config,
            ReleaseFinder finder,
            ClusterObserver observer,
            PolicyConditions conditions,
            Catalogue catalogue,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.finder = finder;
        this.observer = observer;
        this.conditions = conditions;
        this.catalogue = catalogue;
        this.clock = clock;
    }

    /** {@code details} say what was added, and how it was verified. */
    public record Fetched(Version version, String source, List<String> details) {}

    /** Fetches {@code wanted}, or else the newest release. The target is added last, so that an interrupted fetch is repeated. */
    public CompletableFuture<Fetched> fetch(Inventory.Cluster cluster, Optional<Version> wanted, String by) {
        return finder.list(cluster)
                .thenCompose(found -> observer.survey(cluster)
                        .thenCompose(
                                seen -> Futures.unchecked(() -> new Fetch(cluster, found, by).start(wanted, seen))));
    }

    private final class Fetch {
        private final Inventory.Cluster cluster;
        private final Recipe recipe;
        private final String source;
        private final String by;
        private final Optional<String> doubt;
        private final Version from;
        private final SortedMap<Version, Offer> offers = new TreeMap<>();
        private final List<String> details = new ArrayList<>();

        Fetch(Inventory.Cluster cluster, ReleaseFinder.Found found, String by) throws Refusal {
            Listing listing = found.listing();
            this.doubt = found.doubt();
            this.cluster = cluster;
            this.recipe = finder.recipe(cluster);
            this.source = listing.source();
            this.by = by;
            this.from = conditions
                    .oldest(cluster)
                    .orElseThrow(
                            () -> ReleaseFinder.unavailable("no node of " + cluster.name() + " reports its version"));
            listing.offers().forEach(offer -> offers.putIfAbsent(offer.version(), offer));
        }

        CompletableFuture<Fetched> start(Optional<Version> wanted, ClusterObserver.Report seen) throws Refusal {
            List<Version> newer = conditions.available(
                    cluster,
                    offers.values().stream()
                            .filter(o -> !o.prerelease())
                            .map(Offer::version)
                            .toList());
            if (wanted.isEmpty() && doubt.isPresent()) {
                throw ReleaseFinder.unavailable("the latest release is unknown: " + doubt.get() + "; name a version");
            }
            if (wanted.isEmpty() && newer.isEmpty() && offers.containsKey(from)) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.ALREADY_THERE,
                        cluster.name() + " runs " + from + ", and nothing newer is available in " + source);
            }
            Version asked = wanted.orElse(newer.isEmpty() ? from : newer.get(newer.size() - 1));
            Version to = Optional.ofNullable(offers.get(asked))
                    .orElseThrow(() -> ReleaseFinder.unavailable("there is no release " + asked + " in " + source
                            + (offers.isEmpty() ? "" : " (newest: " + offers.lastKey() + ")")))
                    .version();
            List<Version> path = path(newer, to);
            CompletableFuture<?> done = notes(newer, to);
            if (offers.containsKey(from)
                    && !from.equals(to)
                    && seen.nodes().values().stream()
                            .flatMap(n -> n.survey().stream())
                            .anyMatch(s -> !s.rollbackVersions().contains(from))) {
                // The plan states whether a rollback is possible without it.
                done = done.thenCompose(ok -> add(from)
                        .exceptionally(failure -> details.add(
                                "the installed release was not fetched for a rollback: " + Futures.reason(failure))));
            }
            for (Version release : path) {
                done = done.thenCompose(ok -> add(release));
            }
            return done.thenApply(ok -> new Fetched(to, source, List.copyOf(details)));
        }

        /** The releases to install, if every offer were in the catalogue. */
        private List<Version> path(List<Version> newer, Version to) throws Refusal {
            if (to.compareTo(from) <= 0) {
                return List.of(to);
            }
            List<Version> installable = new ArrayList<>(newer);
            List<Version> withdrawn = new ArrayList<>();
            catalogue
                    .releases(recipe.name())
                    .forEach(r -> (r.withdrawn().isPresent() ? withdrawn : installable).add(r.version()));
            PathResult path = PathFinder.find(recipe, from, to, installable, withdrawn, false);
            if (path instanceof PathResult.Refused no) {
                throw new Refusal(Refusal.Kind.REFUSED, no.code(), no.sentence());
            }
            return ((PathResult.Found) path)
                    .hops().stream().map(Hop::to).filter(offers::containsKey).toList();
        }

        private CompletableFuture<?> notes(List<Version> newer, Version to) {
            List<Version> passed = Stream.of(recipe.path().releases(), newer, List.of(to))
                    .flatMap(List::stream)
                    .distinct()
                    .filter(v -> v.compareTo(from) > 0
                            && v.compareTo(to) <= 0
                            && !recipe.notes().none().contains(v))
                    .sorted()
                    .toList();
            return finder.run(s -> s.notes(config.releases(), recipe, passed, details::add))
                    .thenCompose(notes -> {
                        details.add("release notes: " + notes.size());
                        return catalogue.importNotes("", recipe.name(), notes, false);
                    });
        }

        private CompletableFuture<Boolean> add(Version version) {
            Offer offer = Objects.requireNonNull(offers.get(version));
            Optional<Release> existing = state.get().release(recipe.name(), version);
            if (existing.isPresent()) {
                return finder.run(s -> {
                    if (!offer.artifact().isMetBy(existing.get().artifact())) {
                        throw new Refusal(
                                Refusal.Kind.REFUSED,
                                RefusalCode.RELEASE_EXISTS,
                                "the catalogue's " + recipe.name() + " " + version + " is not from " + source
                                        + "; remove it with 'rota releases remove " + recipe.name() + " " + version
                                        + "'");
                    }
                    return details.add(version + ": already in the catalogue");
                });
            }
            return finder.run(s -> offer.artifact().store())
                    .thenCompose(stored -> catalogue
                            .add(
                                    "",
                                    new Release(
                                                    recipe.name(),
                                                    offer.version(),
                                                    stored.artifact(),
                                                    Optional.empty(),
                                                    "",
                                                    Optional.empty(),
                                                    clock.now().truncatedTo(ChronoUnit.MICROS),
                                                    by)
                                            .released(offer.published()
                                                    .map(at -> LocalDate.ofInstant(at, ZoneOffset.UTC))))
                            .thenApply(added -> details.add(version + ": " + stored.verification())));
        }
    }
}

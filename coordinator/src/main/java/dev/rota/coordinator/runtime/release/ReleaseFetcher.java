package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.mode.ProductNotes;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a release from a cluster's source to the catalogue, with everything that the upgrade needs. Thread-safe. */
public final class ReleaseFetcher {
    private final StateReader state;
    private final ClusterConfig config;
    private final ReleaseFinder finder;
    private final ReleaseWatches watches;
    private final ClusterObserver observer;
    private final PolicyConditions conditions;
    private final Catalogue catalogue;
    private final Function<String, NoteSource> storedNotes;
    private final Clock clock;

    public ReleaseFetcher(
            StateReader state,
            ClusterConfig config,
            ReleaseFinder finder,
            ReleaseWatches watches,
            ClusterObserver observer,
            PolicyConditions conditions,
            Catalogue catalogue,
            Function<String, NoteSource> storedNotes,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.finder = finder;
        this.watches = watches;
        this.observer = observer;
        this.conditions = conditions;
        this.catalogue = catalogue;
        this.storedNotes = storedNotes;
        this.clock = clock;
    }

    /** {@code details} say what was added, and how it was verified. */
    public record Fetched(Version version, String source, List<String> details) {}

    /** Fetches {@code wanted}, or else the newest release. The target is added last, so that an interrupted fetch is repeated. */
    public CompletableFuture<Fetched> fetch(Inventory.Cluster cluster, Optional<Version> wanted, String by) {
        return finder.list(cluster)
                .thenCompose(found -> observer.survey(cluster)
                        .thenCompose(seen -> Futures.unchecked(() -> new Fetch(
                                        cluster,
                                        found,
                                        installed(cluster, seen)
                                                .or(() -> wanted)
                                                .orElseThrow(
                                                        () -> ReleaseFinder.unavailable("no node of " + cluster.name()
                                                                + " reports its version; name the version to fetch")),
                                        by)
                                .start(wanted, seen))));
    }

    /** While no node runs, the upgrade may start from the release that a failed rollout began with. */
    private Optional<Version> installed(Inventory.Cluster cluster, ClusterObserver.Report seen) {
        return conditions
                .oldest(cluster)
                .or(() -> Stream.concat(
                                seen.nodes().values().stream()
                                        .flatMap(n -> n.survey().flatMap(Survey::installed).stream()),
                                state
                                        .get()
                                        .rolloutsOf(cluster.name())
                                        .filter(r -> r.plan().product().equals(cluster.recipe()))
                                        .reduce((a, b) -> b)
                                        .map(r -> r.status() instanceof RolloutStatus.Succeeded
                                                ? r.plan().to()
                                                : Collections.min(r.plan().path()))
                                        .stream())
                        .min(Comparator.naturalOrder()));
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

        Fetch(Inventory.Cluster cluster, ReleaseFinder.Found found, Version from, String by) throws Refusal {
            Listing listing = found.listing();
            this.doubt = found.doubt();
            this.cluster = cluster;
            this.recipe = finder.recipe(cluster);
            this.source = listing.source();
            this.by = by;
            this.from = from;
            listing.offers().forEach(offer -> offers.putIfAbsent(offer.version(), offer));
        }

        CompletableFuture<Fetched> start(Optional<Version> wanted, ClusterObserver.Report seen) throws Refusal {
            List<Version> newer = newer(Offer::isCandidate);
            List<Version> passable = newer(o -> !o.prerelease());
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
            Optional<Release> withdrawn =
                    Withdrawals.unfetched(state.get(), recipe.name(), to).filter(r -> to.compareTo(from) > 0);
            if (withdrawn.isPresent()) {
                PlanPreconditions.notWithdrawn(withdrawn.get());
            }
            List<Version> path = to.compareTo(from) <= 0
                    ? List.of(to)
                    : conditions.path(cluster, passable, from, to).stream()
                            .filter(offers::containsKey)
                            .toList();
            if (by.equals(ReleasePolicy.AUTHOR) && !newer.contains(to)) {
                throw PolicyConditions.waits(to + " is no longer available");
            }
            CompletableFuture<?> done = notes(passable, to);
            if (offers.containsKey(from)
                    && !from.equals(to)
                    && state.get().release(recipe.name(), from).isEmpty()
                    && state.get().registry().releases().vetoes(recipe.name(), "").stream()
                            .noneMatch(v -> v.version().equals(from) && v.cause() == ReleaseVeto.Cause.REMOVED)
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

        private List<Version> newer(Predicate<Offer> wanted) {
            return conditions.available(
                    cluster,
                    offers.values().stream().filter(wanted).map(Offer::version).toList(),
                    from);
        }

        private CompletableFuture<?> notes(List<Version> newer, Version to) {
            List<Version> passed = Stream.of(recipe.versioning().path().releases(), newer, List.of(to))
                    .flatMap(List::stream)
                    .distinct()
                    .filter(v -> v.compareTo(from) > 0
                            && v.compareTo(to) <= 0
                            && !recipe.notes().none().contains(v))
                    .sorted()
                    .toList();
            return finder.run(s -> Stream.concat(
                                    s.notes(config.releases(), recipe, passed, details::add).stream(),
                                    Objects.requireNonNull(offers.get(to))
                                            .artifact()
                                            .notes(from, details::add)
                                            .stream())
                            .toList())
                    .thenCompose(notes -> {
                        details.add("release notes: " + notes.size());
                        Set<String> names =
                                notes.stream().map(n -> stem(n.path())).collect(Collectors.toSet());
                        return catalogue.importNotes("", recipe.name(), notes, old -> names.contains(stem(old)));
                    })
                    .thenCompose(imported -> finder.run(s -> details.addAll(
                            passed.isEmpty()
                                    ? List.of()
                                    : new ProductNotes(recipe, storedNotes.apply(recipe.name()))
                                            .endBefore(recipe, state.get().releasesOf(recipe.name()), to).stream()
                                                    .toList())));
        }

        /** A note that was converted to another format replaces the old file. */
        private static String stem(String path) {
            return path.replaceFirst("\\.\\p{Alpha}+$", "");
        }

        private CompletableFuture<Boolean> add(Version version) {
            Offer offer = Objects.requireNonNull(offers.get(version));
            Optional<Release> existing = state.get().release(recipe.name(), version);
            if (existing.isPresent()) {
                return keep(offer, existing.get());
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
                            .thenCompose(added -> watches.compared(cluster, added, true))
                            .thenApply(added -> details.add(version + ": " + stored.verification())));
        }

        /** An operator may upgrade to a build of their own. A policy installs only what its source has. */
        private CompletableFuture<Boolean> keep(Offer offer, Release release) {
            String kept = release.version() + ": already in the catalogue";
            return watches.compare(cluster, offer, release)
                    .handle((same, failure) -> Futures.unchecked(() -> {
                        if (failure != null) {
                            if (Futures.cause(failure) instanceof Refusal no
                                    && no.getCause() instanceof IOException e
                                    && !watches.fromSource(cluster, release)) {
                                return details.add(kept + "; not compared with the source: " + e.getMessage());
                            }
                            throw new CompletionException(Futures.cause(failure));
                        }
                        PlanPreconditions.notReplaced(state.get(), recipe.name(), release.version(), cluster.name());
                        String differs =
                                kept + ", but " + source + " has another file; to use that, run 'rota releases remove "
                                        + recipe.name() + " " + release.version() + "'";
                        if (!same && by.equals(ReleasePolicy.AUTHOR)) {
                            throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.RELEASE_EXISTS, differs);
                        }
                        return details.add(same ? kept : differs);
                    }));
        }
    }
}

package dev.rota.coordinator.runtime.release;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Text;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.ObservedReleases;
import dev.rota.coordinator.domain.catalogue.ObservedReleases.SourceFile;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch.PolicyState;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.notification.NoticeText;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records checks of release sources and the states of policies, each in one transaction with its notification. Thread-safe. */
public final class ReleaseWatches {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseWatches.class);
    private static final int MAX_TEXT = 1000;

    private final StateReader state;
    private final ClusterConfig config;
    private final Proposer proposer;
    private final ReleaseFinder finder;
    private final PolicyConditions conditions;
    private final Clock clock;

    public ReleaseWatches(
            StateReader state,
            ClusterConfig config,
            Proposer proposer,
            ReleaseFinder finder,
            PolicyConditions conditions,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.proposer = proposer;
        this.finder = finder;
        this.conditions = conditions;
        this.clock = clock;
    }

    /** Checks the cluster's source. Fails only if the result cannot be committed. */
    public CompletableFuture<ReleaseWatch> check(Inventory.Cluster cluster) {
        return record(cluster, finder.list(cluster));
    }

    /** The same, but a cluster without any source has no result instead of a failed one. */
    public CompletableFuture<Optional<ReleaseWatch>> checkAnySource(Inventory.Cluster cluster) {
        CompletableFuture<ReleaseFinder.Found> listed = finder.list(cluster);
        return listed.handle((found, failure) -> failure != null
                        && Futures.cause(failure).getCause() instanceof ReleaseSources.NoSourceException)
                .thenCompose(none -> none
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : record(cluster, listed).thenApply(Optional::of));
    }

    private CompletableFuture<ReleaseWatch> record(
            Inventory.Cluster cluster, CompletableFuture<ReleaseFinder.Found> listed) {
        return listed.thenCompose(found -> compareAll(cluster, found.listing()).thenApply(done -> found))
                .<Futures.Refusable<ReleaseWatch>>handle((found, failure) ->
                        () -> failure == null ? found(cluster, found) : failed(cluster, Futures.reason(failure)))
                .thenCompose(proposer::submit);
    }

    /** A file that cannot be compared keeps its last result. A policy compares it again before it applies a plan. */
    private CompletableFuture<?> compareAll(Inventory.Cluster cluster, Listing listing) {
        Map<Version, Offer> offers = new TreeMap<>();
        listing.offers().forEach(offer -> offers.putIfAbsent(offer.version(), offer));
        List<Version> newer = conditions.available(cluster, offers.keySet());
        CompletableFuture<?> done = CompletableFuture.completedFuture(true);
        for (Release release : state.get().releasesOf(cluster.recipe())) {
            Offer offer = offers.get(release.version());
            if (offer != null
                    && (newer.contains(release.version())
                            || state.get().registry().releases().replaced(release))) {
                done = done.thenCompose(ok -> compare(cluster, offer, release).exceptionally(failure -> {
                    LOG.info("cannot compare {} with its source: {}", release.key(), Futures.reason(failure));
                    return false;
                }));
            }
        }
        return done;
    }

    /** Finds out and records whether the source has the catalogue's file. */
    CompletableFuture<Boolean> compare(Inventory.Cluster cluster, Offer offer, Release release) {
        return finder.run(s -> {
                    if (!offer.artifact().isMetBy(release.artifact())) {
                        throw new Refusal(
                                Refusal.Kind.REFUSED,
                                RefusalCode.RELEASE_EXISTS,
                                "the catalogue's " + release.product() + " " + release.version()
                                        + " is not from the source of " + cluster.name()
                                        + "; remove it with 'rota releases remove " + release.product() + " "
                                        + release.version() + "'");
                    }
                    return offer.artifact().matches(release.artifact());
                })
                .thenCompose(same -> compared(cluster, release, same).thenApply(done -> same));
    }

    /** Whether the file is known to be from a source. Otherwise it may be an operator's own build. */
    boolean fromSource(Inventory.Cluster cluster, Release release) {
        return state.get().registry().releases().of(cluster).file(release).isPresent()
                || (release.addedBy().equals(ReleasePolicy.AUTHOR)
                        && state.get().registry().releases().clusters().values().stream()
                                .allMatch(c -> c.file(release).isEmpty()));
    }

    CompletableFuture<?> compared(Inventory.Cluster cluster, Release release, boolean same) {
        return update(cluster, records -> {
            ObservedReleases old = records.of(cluster);
            if ((!same && !fromSource(cluster, release))
                    || old.file(release).filter(f -> f.replaced() != same).isPresent()) {
                return records;
            }
            Map<Version, SourceFile> files = new TreeMap<>(old.files());
            conditions.oldest(cluster).ifPresent(running -> files.keySet().removeIf(v -> v.compareTo(running) < 0));
            files.merge(
                    release.version(),
                    new SourceFile(release.addedAt(), !same, same ? Instant.EPOCH : now()),
                    (before, file) -> same ? new SourceFile(file.addedAt(), false, before.changedAt()) : file);
            return records.with(cluster.name(), new ObservedReleases(old.product(), old.nodes(), old.trials(), files));
        });
    }

    /** Changes the release records, if the feature level stores them. */
    CompletableFuture<?> update(Inventory.Cluster cluster, UnaryOperator<ReleaseRecords> change) {
        return proposer.submit(() -> {
            Registry registry = state.get().registry();
            ReleaseRecords changed = change.apply(registry.releases())
                    .only(name -> config.inventory().cluster(name).isPresent());
            if (!changed.equals(registry.releases())) {
                proposer.propose(new Entry.RegistryChanged("", cluster.name(), registry.withReleases(changed)));
            }
            return changed;
        });
    }

    private ReleaseWatch found(Inventory.Cluster cluster, ReleaseFinder.Found found) throws Refusal {
        Listing listing = found.listing();
        ReleaseWatch before = last(cluster);
        // A partial answer withdraws no offer.
        SortedMap<Version, Instant> offers = new TreeMap<>(found.doubt().isPresent() ? before.offers() : Map.of());
        listing.offers().stream()
                .filter(Offer::isCandidate)
                .forEach(o -> offers.put(
                        o.version(),
                        o.published()
                                .orElse(before.offers().getOrDefault(o.version(), clock.now()))
                                .truncatedTo(ChronoUnit.SECONDS)));
        Optional<Version> running = conditions.oldest(cluster);
        while (offers.size() > ReleaseWatch.MAX_OFFERS
                && running.filter(v -> v.compareTo(offers.firstKey()) > 0).isPresent()) {
            offers.remove(offers.firstKey());
        }
        if (offers.isEmpty()) {
            return failed(cluster, listing.doubt().orElse("no release was found in " + listing.source()));
        }
        List<String> news = conditions.available(cluster, offers.keySet()).stream()
                .filter(v -> !before.offers().containsKey(v))
                .map(Version::text)
                .toList();
        if (!news.isEmpty()) {
            announce(
                    cluster,
                    DiagnosticCode.RELEASE_AVAILABLE.name(),
                    cluster.recipe() + " " + NameLists.text(Lists.reverse(news)) + (news.size() == 1 ? " is" : " are")
                            + " available for cluster " + cluster.name());
        }
        return store(
                cluster,
                new ReleaseWatch(
                        cluster.recipe(),
                        now(),
                        listing.source(),
                        Text.shorten(found.doubt().orElse(""), MAX_TEXT),
                        offers,
                        before.policy()));
    }

    private ReleaseWatch failed(Inventory.Cluster cluster, String why) throws Refusal {
        ReleaseWatch before = last(cluster);
        if (before.problem().isEmpty()) {
            announce(
                    cluster,
                    DiagnosticCode.SOURCE_FAILED.name(),
                    "cannot check the releases for cluster " + cluster.name() + ": " + why);
        }
        return store(
                cluster,
                new ReleaseWatch(
                        cluster.recipe(),
                        now(),
                        before.source(),
                        Text.shorten(why, MAX_TEXT),
                        before.offers(),
                        before.policy()));
    }

    /** Records the state of the cluster's policy if it has changed, and notifies if it needs an operator. */
    CompletableFuture<ReleaseWatch> report(Inventory.Cluster cluster, String code, String sentence) {
        PolicyState policy = new PolicyState(code, Text.shorten(sentence, MAX_TEXT));
        if (last(cluster).policy().equals(policy)) {
            return CompletableFuture.completedFuture(last(cluster));
        }
        return proposer.submit(() -> {
            if (!code.isEmpty()) {
                announce(
                        cluster,
                        code,
                        "the release policy of cluster " + cluster.name() + " needs an operator: "
                                + NoticeText.cause(code, sentence));
            }
            return store(cluster, last(cluster).with(policy));
        });
    }

    CompletableFuture<?> planned(Inventory.Cluster cluster, String sentence) {
        return proposer.submit(() -> {
            announce(cluster, DiagnosticCode.RELEASE_PLANNED.name(), sentence);
            return sentence;
        });
    }

    private ReleaseWatch last(Inventory.Cluster cluster) {
        return state.get()
                .registry()
                .watch(cluster)
                .orElseGet(() ->
                        new ReleaseWatch(cluster.recipe(), Instant.EPOCH, "", "", new TreeMap<>(), PolicyState.NEW));
    }

    private ReleaseWatch store(Inventory.Cluster cluster, ReleaseWatch watch) throws Refusal {
        Registry registry = state.get().registry();
        SortedMap<String, ReleaseWatch> watches = new TreeMap<>(registry.watches());
        watches.put(cluster.name(), watch);
        watches.keySet().removeIf(name -> config.inventory().cluster(name).isEmpty());
        proposer.propose(new Entry.RegistryChanged("", cluster.name(), registry.withWatches(watches)));
        return watch;
    }

    private void announce(Inventory.Cluster cluster, String code, String text) throws Refusal {
        proposer.propose(new Entry.Announced(
                Entry.Announced.RELEASE + code + "/" + cluster.name() + "/" + now(),
                cluster.name(),
                Text.shorten(text, MAX_TEXT),
                now()));
    }

    private Instant now() {
        return clock.now().truncatedTo(ChronoUnit.MICROS);
    }
}

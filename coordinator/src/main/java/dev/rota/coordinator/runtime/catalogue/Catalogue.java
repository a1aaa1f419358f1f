package dev.rota.coordinator.runtime.catalogue;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.NoteLimits;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages releases and notes: their journal records and stored files. Files are deleted only on the event loop, which
 * also checks that they exist before committing a reference. Thread-safe.
 */
public final class Catalogue {
    private static final Logger LOG = LoggerFactory.getLogger(Catalogue.class);
    private static final int NAMED = 5;

    private final NoteCache cache;
    private final Supplier<Recipes> recipes;
    /** The upload times of module archives, by digest. */
    private final Map<String, Instant> offered = new ConcurrentHashMap<>();

    private final StateReader state;
    private final Proposer proposer;
    private final Executor loop;
    private final Clock clock;
    private final ArtifactStore store;
    private final ArtifactReplication spread;

    public Catalogue(
            StateReader state,
            Proposer proposer,
            Executor loop,
            Clock clock,
            ArtifactStore store,
            ArtifactReplication spread,
            Supplier<Recipes> recipes) {
        this.cache = new NoteCache(store);
        this.recipes = recipes;
        this.state = state;
        this.proposer = proposer;
        this.loop = loop;
        this.clock = clock;
        this.store = store;
        this.spread = spread;
    }

    /**
     * The result of removing a release.
     *
     * @param bytesRemoved whether the artifact was deleted; false if something else refers to it
     */
    public record Removed(String sha256, boolean bytesRemoved) {}

    /** What an import has changed, by path. */
    public record Imported(List<String> added, List<String> replaced, List<String> removed, int unchanged) {}

    /** Adds a release whose artifact is stored already. */
    public CompletableFuture<Release> add(String requestId, Release release) {
        Release.ArtifactRef artifact = release.artifact();
        return spread(List.of(new StoredArtifact(artifact.sha256(), artifact.sizeBytes())))
                .thenCompose(done -> record(requestId, release));
    }

    private CompletableFuture<Release> record(String requestId, Release release) {
        return proposer.submit(() -> {
            stored(release.artifact().sha256(), release.artifact().fileName());
            try {
                proposer.propose(new Entry.ReleaseAdded(requestId, release));
            } catch (Refusal e) {
                proposer.onCommit(() -> dropUnused(List.of(release.artifact().sha256())));
                throw e;
            }
            return release(release.product(), release.version());
        });
    }

    /** Deletes a stored artifact unless something refers to it. */
    public void forget(String sha256) {
        loop.execute(() -> dropUnused(List.of(sha256)));
    }

    /**
     * Keeps an already stored module archive for at least an hour, so that a plan can refer to it. Expired, unused archives are deleted
     * when the next one is offered.
     */
    public CompletableFuture<StoredArtifact> offer(StoredArtifact modules) {
        return spread(List.of(modules))
                .thenCompose(done -> proposer.submit(() -> {
                    stored(modules.sha256(), "the modules");
                    proposer.onCommit(() -> keepOffered(modules));
                    return modules;
                }));
    }

    private void keepOffered(StoredArtifact modules) {
        Instant now = clock.now();
        List<String> old = offered.entrySet().stream()
                .filter(e -> e.getValue().plus(ArtifactReconciler.GRACE).isBefore(now))
                .map(Map.Entry::getKey)
                .toList();
        old.forEach(offered::remove);
        offered.put(modules.sha256(), now);
        dropUnused(old);
    }

    public CompletableFuture<Release> withdraw(
            String requestId, String product, Version version, String reason, String by) {
        return proposer.submit(() -> {
            if (!Withdrawals.possible(state.get(), product, version)) {
                throw new Refusal(
                        Kind.NOT_FOUND,
                        RefusalCode.NO_RELEASE,
                        "there is no release " + version + " of " + product
                                + " in the catalogue, on a node or at a source; if it is new, run 'rota releases check' first");
            }
            proposer.propose(new Entry.ReleaseWithdrawn(requestId, product, version, reason, by, clock.now()));
            return release(product, version);
        });
    }

    /** Removes a release that nothing needs, and its artifact unless something else refers to it. */
    public CompletableFuture<Removed> remove(String requestId, String product, Version version, String by) {
        return proposer.submit(() -> {
                    if (!state.get().requests().containsKey(requestId)) {
                        release(product, version);
                    }
                    String sha256 =
                            proposer.propose(new Entry.ReleaseRemoved(requestId, product, version, by, clock.now()));
                    if (!sha256.isEmpty()) {
                        proposer.onCommit(() -> dropUnused(List.of(sha256)));
                    }
                    return sha256;
                })
                .thenApply(sha256 -> new Removed(
                        sha256, sha256.isEmpty() || store.find(sha256).isEmpty()));
    }

    /**
     * Records notes whose files are already stored. A note replaces an earlier one with the same path.
     *
     * @param prune whether to remove the product's other notes
     */
    public CompletableFuture<Imported> importNotes(
            String requestId, String product, List<NoteRef> notes, boolean prune) {
        return importNotes(requestId, product, notes, path -> prune);
    }

    /** Also removes the product's other notes whose paths {@code prune} accepts. */
    public CompletableFuture<Imported> importNotes(
            String requestId, String product, List<NoteRef> notes, Predicate<String> prune) {
        List<StoredArtifact> bytes = notes.stream()
                .map(n -> new StoredArtifact(n.sha256(), n.sizeBytes()))
                .toList();
        return spread(bytes).thenCompose(done -> record(requestId, product, notes, prune));
    }

    private CompletableFuture<Imported> record(
            String requestId, String product, List<NoteRef> notes, Predicate<String> prune) {
        return proposer.submit(() -> {
            try {
                return recordNotes(requestId, product, notes, prune);
            } catch (Refusal e) {
                // No cleanup after a failed commit, because the entry may still be committed later.
                proposer.onCommit(() -> dropUnused(digests(notes)));
                throw e;
            }
        });
    }

    /** Replicates artifacts to a majority, and discards them if that fails. */
    private CompletableFuture<Void> spread(List<StoredArtifact> bytes) {
        return spread.toMajority(bytes).whenComplete((done, failure) -> {
            if (failure != null) {
                bytes.forEach(b -> forget(b.sha256()));
            }
        });
    }

    private Imported recordNotes(String requestId, String product, List<NoteRef> notes, Predicate<String> prune)
            throws Refusal {
        if (state.get().requests().containsKey(requestId)) {
            return new Imported(List.of(), List.of(), List.of(), notes.size());
        }
        SortedMap<String, NoteRef> before = byPath(state.get().notes(product));
        SortedMap<String, NoteRef> sent = byPath(notes);
        List<NoteRef> changed = sent.values().stream()
                .filter(n -> !n.equals(before.get(n.path())))
                .toList();
        List<String> gone = before.keySet().stream()
                .filter(path -> !sent.containsKey(path) && prune.test(path))
                .toList();
        for (NoteRef note : changed) {
            stored(note.sha256(), note.path());
        }
        SortedMap<String, NoteRef> after = new TreeMap<>(before);
        after.keySet().removeAll(gone);
        after.putAll(sent);
        Optional<Outcome.Rejected> tooMuch = NoteLimits.exceeded(product, after.values());
        if (tooMuch.isPresent()) {
            throw new Refusal(Kind.REFUSED, tooMuch.get().code(), tooMuch.get().reason());
        }
        if (!gone.isEmpty()) {
            proposer.propose(new Entry.NotesRemoved(requestId + "-removed", product, gone));
        }
        if (!changed.isEmpty()) {
            proposer.propose(new Entry.NotesImported(requestId, product, changed));
        }
        proposer.onCommit(() -> dropUnused(digests(before.values())));
        return new Imported(
                paths(changed, path -> !before.containsKey(path)),
                paths(changed, before::containsKey),
                gone,
                sent.size() - changed.size());
    }

    /** Deletes those of the artifacts that nothing refers to, such as the remains of an abandoned upload. */
    public CompletableFuture<Boolean> forget(Collection<String> digests) {
        List<String> all = List.copyOf(digests);
        return proposer.submit(() -> {
            proposer.onCommit(() -> dropUnused(all));
            return true;
        });
    }

    public Release release(String product, Version version) throws Refusal {
        return release(state.get(), product, version);
    }

    /** A withdrawn release may have no file. */
    public static Release release(CoordinatorState state, String product, Version version) throws Refusal {
        Optional<Release> release =
                state.release(product, version).or(() -> Withdrawals.unfetched(state, product, version));
        if (release.isEmpty()) {
            List<String> known = state.releasesOf(product).stream()
                    .map(r -> r.version().text())
                    .toList();
            String newest = String.join(", ", known.subList(Math.max(0, known.size() - NAMED), known.size()));
            throw Refusal.of(new PlanResult.Refused(
                            RefusalCode.NO_RELEASE,
                            "there is no release " + version + " of " + product + " in the catalogue"
                                    + (known.isEmpty() ? "" : " (newest: " + newest + ")"),
                            "add it with 'rota releases add " + product + " " + version + " --file FILE'")
                    .lacking(version.toString()));
        }
        return release.get();
    }

    /** All releases of a product by version, including those that were withdrawn before they were fetched. */
    public List<Release> releases(String product) {
        return Stream.concat(
                        state.get().releasesOf(product).stream(), Withdrawals.unfetched(state.get(), product).stream())
                .sorted(Comparator.comparing(Release::version))
                .toList();
    }

    /** The products that have releases or notes. */
    public Stream<String> products() {
        CoordinatorState s = state.get();
        return Stream.concat(s.releases().values().stream().map(Release::product), s.notes().keySet().stream());
    }

    /** The bytes of a product's notes. */
    public List<StoredArtifact> noteBytes(String product) {
        return state.get().notes(product).stream()
                .map(n -> new StoredArtifact(n.sha256(), n.sizeBytes()))
                .toList();
    }

    /** The files of a product that its recipe counts as notes. One that is missing from the store or damaged is unreadable. */
    public NoteSource notes(String product) {
        Optional<Recipe> recipe = recipes.get().find(product);
        return cache.source(
                state.get().notes(product),
                path -> recipe.map(r -> r.notes().includes(path)).orElse(true));
    }

    /** One note of a product; empty if it was not parsed. */
    public Optional<SourceText> note(String product, String path) {
        return notes(product)
                .analyse(
                        List.of("text", path),
                        notes -> notes.documents().stream()
                                .map(Document::source)
                                .filter(text -> text.path().equals(path))
                                .findFirst());
    }

    /** Whether a note's file is stored and undamaged. */
    public boolean holds(NoteRef note) {
        return StoredNotes.intact(store, note);
    }

    /** The index of a product's notes. It is cached while the notes are unchanged and all readable. */
    public NoteIndex index(String product) {
        List<NoteRef> refs = state.get().notes(product);
        NoteSource notes = notes(product);
        return notes.analyse(List.of("index", refs), parsed -> NoteIndex.of(refs, parsed, notes.ignored()));
    }

    private void stored(String sha256, String name) throws Refusal {
        if (store.find(sha256).isEmpty()) {
            throw new Refusal(
                    Kind.UNAVAILABLE,
                    RefusalCode.NOT_STORED,
                    "the upload of " + name + " is no longer stored on this coordinator; try again");
        }
    }

    /** Keeps what the committed state or a pending entry refers to. Confined to the event loop. */
    private void dropUnused(Collection<String> digests) {
        Set<String> unused = new TreeSet<>(digests);
        for (CoordinatorState s : proposer.possibleStates()) {
            s.releases().values().forEach(r -> unused.remove(r.artifact().sha256()));
            s.notes().values().forEach(notes -> notes.forEach(n -> unused.remove(n.sha256())));
            s.rollouts().values().stream()
                    .filter(x -> !x.status().ended())
                    .flatMap(x -> x.plan().hops().stream())
                    .forEach(hop -> unused.remove(hop.artifact().sha256()));
            ReferencedArtifacts.modules(s).forEach(a -> unused.remove(a.sha256()));
        }
        for (String sha256 : unused) {
            try {
                store.remove(sha256);
            } catch (IOException e) {
                LOG.warn("cannot remove unused artifact {}: {}", sha256, e.toString());
            }
        }
    }

    private static List<String> digests(Collection<NoteRef> notes) {
        return notes.stream().map(NoteRef::sha256).distinct().toList();
    }

    private static SortedMap<String, NoteRef> byPath(Collection<NoteRef> notes) {
        SortedMap<String, NoteRef> all = new TreeMap<>();
        notes.forEach(n -> all.put(n.path(), n));
        return all;
    }

    private static List<String> paths(List<NoteRef> notes, Predicate<String> wanted) {
        return notes.stream().map(NoteRef::path).filter(wanted).toList();
    }
}

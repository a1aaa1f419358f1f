package dev.rota.coordinator.runtime.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.ParsedNotes;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Releases and notes with a journal and a store in memory. */
class CatalogueTest {
    private static final String PRODUCT = "sample";

    private final List<byte[]> entries = MemoryJournal.empty();
    private final MemoryArtifacts store = new MemoryArtifacts();
    private Coordinator coordinator;
    private Catalogue catalogue;

    /** No agent is connected. */
    private static final class NoAgents implements AgentLinks, StepLogs {
        @Override
        public boolean connected(String node) {
            return false;
        }

        @Override
        public boolean send(String node, CoordinatorMessage message) {
            return false;
        }

        @Override
        public void append(StepKey key, Instant at, String text) {}

        @Override
        public List<Chunk> read(String rolloutId) {
            return List.of();
        }
    }

    @BeforeEach
    void start() throws Exception {
        NoAgents nobody = new NoAgents();
        coordinator = new Coordinator(
                new MemoryJournal(entries, entries.size() + 1),
                nobody,
                new Inventory(List.of()),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                Recipes.load(null),
                nobody,
                () -> Instant.EPOCH,
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring());
        coordinator.start();
        catalogue = coordinator.newCatalogue(store, ArtifactReplication.ALONE);
    }

    @AfterEach
    void stop() {
        coordinator.close();
    }

    private NoteRef stored(String path, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        store.with(Digest.sha256(bytes), bytes);
        return new NoteRef(path, Digest.sha256(bytes), bytes.length);
    }

    private Catalogue.Imported imported(String requestId, boolean prune, NoteRef... notes) {
        return catalogue.importNotes(requestId, PRODUCT, List.of(notes), prune).join();
    }

    private static Release release(String version, String sha256) {
        return new Release(
                PRODUCT,
                Version.parse(version),
                new Release.ArtifactRef(sha256, 1, "sample.tgz"),
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                "tester");
    }

    private static void refused(CompletableFuture<?> answer, String code) {
        assertThatThrownBy(() -> answer.get(20, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void notesAreReadAsTheyWereImportedAlsoAfterARestart() throws Exception {
        imported("q1", false, stored("2.1/upgrade.md", "# Upgrade to 2.1\n"), stored("index.rst", "Notes"));
        stop();
        start();

        assertThat(read(PRODUCT)).containsExactly("2.1/upgrade.md", "index.rst");
        assertThat(catalogue.note(PRODUCT, "2.1/upgrade.md").orElseThrow().text())
                .isEqualTo("# Upgrade to 2.1\n");
        assertThat(read("nextcloud")).isEmpty();
    }

    @Test
    void aSecondImportChangesNothing() {
        NoteRef note = stored("2.1/upgrade.md", "# Upgrade to 2.1\n");

        assertThat(imported("q1", false, note))
                .isEqualTo(new Catalogue.Imported(List.of("2.1/upgrade.md"), List.of(), List.of(), 0));
        int before = entries.size();
        assertThat(imported("q2", false, note)).isEqualTo(new Catalogue.Imported(List.of(), List.of(), List.of(), 1));
        assertThat(imported("q2", true, note)).isEqualTo(new Catalogue.Imported(List.of(), List.of(), List.of(), 1));

        assertThat(entries).hasSize(before);
        assertThat(store.digests()).containsExactly(note.sha256());
    }

    @Test
    void aRequestThatComesOnceMoreUndoesNoLaterOne() {
        imported("q1", false, stored("a.md", "one"));
        NoteRef later = stored("a.md", "two");
        imported("q2", false, later);

        assertThat(imported("q1", false, stored("a.md", "one")).unchanged()).isEqualTo(1);
        assertThat(coordinator.state().notes(PRODUCT)).containsExactly(later);
    }

    @Test
    void replacedAndPrunedNotesLeaveNoBytes() {
        imported("q1", false, stored("a.md", "one"), stored("b.md", "two"), stored("c.md", "three"));
        NoteRef kept = stored("a.md", "three");

        assertThat(imported("q2", true, kept, stored("b.md", "two")))
                .isEqualTo(new Catalogue.Imported(List.of(), List.of("a.md"), List.of("c.md"), 1));
        assertThat(store.digests()).hasSize(2).contains(kept.sha256());
        assertThat(coordinator.state().notes(PRODUCT)).extracting(NoteRef::path).containsExactly("a.md", "b.md");
    }

    @Test
    void bytesThatAreNotStoredAreNotRecorded() {
        NoteRef stranger = new NoteRef("a.md", "0".repeat(64), 3);

        refused(catalogue.importNotes("q1", PRODUCT, List.of(stranger), false), "NOT_STORED");
        refused(catalogue.add("q2", release("2.0", "0".repeat(64))), "NOT_STORED");
        assertThat(coordinator.state().notes(PRODUCT)).isEmpty();
        assertThat(coordinator.state().releases()).isEmpty();
    }

    @Test
    void aNoteThatIsGoneOrDamagedIsUnreadable() {
        NoteRef gone = stored("gone.md", "one");
        NoteRef damaged = stored("damaged.md", "two");
        NoteRef shorter = stored("shorter.md", "three");
        imported("q1", false, gone, damaged, shorter, stored("whole.md", "whole"));
        store.remove(gone.sha256());
        store.with(damaged.sha256(), "TWO".getBytes(StandardCharsets.UTF_8));
        store.with(shorter.sha256(), new byte[0]);

        assertThat(read(PRODUCT)).containsExactly("whole.md");
        assertThat(catalogue.index(PRODUCT).problems())
                .hasSize(3)
                .contains(
                        "damaged.md is damaged in this coordinator's store; import it again",
                        "gone.md is missing from this coordinator's store; import it again");
        stored("gone.md", "one");
        assertThat(read(PRODUCT)).containsExactly("gone.md", "whole.md");
        assertThat(imported("q2", false, gone).unchanged()).isEqualTo(1);
    }

    @Test
    void theIndexFollowsTheNotes() {
        imported("q1", false, stored("2.1/upgrade.md", "Text."), stored("2.3/upgrade.md", "Text."));
        NoteIndex index = catalogue.index(PRODUCT);

        assertThat(catalogue.index(PRODUCT)).isSameAs(index);
        assertThat(index.to(Version.parse("2.3"))).singleElement().satisfies(hop -> {
            assertThat(hop.from().orElseThrow().text()).isEqualTo("2.1");
            assertThat(hop.file()).isEqualTo("2.3/upgrade.md");
        });
        assertThat(index.notesTo(Version.parse("2.3")))
                .extracting(NoteRef::path)
                .containsExactly("2.3/upgrade.md");
        imported("q2", false, stored("2.2/upgrade.md", "Text."));
        assertThat(catalogue.index(PRODUCT).hopCount()).isEqualTo(3);
    }

    @Test
    void theArtifactGoesWithTheLastReleaseThatHasIt() {
        String sha256 = "a".repeat(64);
        store.with(sha256, new byte[1]);
        catalogue.add("q1", release("2.0", sha256)).join();
        catalogue.add("q2", release("2.1", sha256)).join();

        assertThat(catalogue.remove("q3", PRODUCT, Version.parse("2.0"), "ann").join())
                .isEqualTo(new Catalogue.Removed(sha256, false));
        assertThat(catalogue.remove("q4", PRODUCT, Version.parse("2.1"), "ann").join())
                .isEqualTo(new Catalogue.Removed(sha256, true));
        assertThat(catalogue.remove("q4", PRODUCT, Version.parse("2.1"), "ann").join())
                .isEqualTo(new Catalogue.Removed(sha256, true));
        assertThat(store.digests()).isEmpty();
        refused(catalogue.remove("q5", PRODUCT, Version.parse("2.1"), "ann"), "NO_RELEASE");
    }

    @Test
    void aRefusedReleaseLeavesNoBytes() {
        store.with("a".repeat(64), new byte[1]).with("b".repeat(64), new byte[1]);
        catalogue.add("q1", release("2.0", "a".repeat(64))).join();

        refused(catalogue.add("q2", release("2.0", "b".repeat(64))), "RELEASE_EXISTS");
        assertThat(store.digests()).containsExactly("a".repeat(64));
    }

    @Test
    void whatAnUploadLeftBehindIsForgottenUnlessItIsUsed() {
        NoteRef used = stored("a.md", "one");
        imported("q1", false, used);
        NoteRef unused = stored("b.md", "two");

        catalogue.forget(List.of(used.sha256(), unused.sha256())).join();

        assertThat(store.digests()).containsExactly(used.sha256());
    }

    @Test
    void notesAreParsedOnce() {
        NoteRef note = stored("2.1.md", "Text.");
        imported("q1", false, note);
        assertThat(catalogue.index(PRODUCT).problems()).isEmpty();
        store.remove(note.sha256());

        assertThat(read(PRODUCT)).containsExactly("2.1.md");
    }

    @Test
    void notesBeyondTheBudgetAreReportedAsUnread() {
        String half = ("x".repeat(1022) + "\n\n").repeat(NoteCache.BUDGET / 2048);
        imported(
                "q1",
                false,
                stored("a.txt", half),
                stored("b.txt", half),
                stored("items.md", "- a\n".repeat(500_000)),
                stored("table.md", "|a".repeat(5_000) + "\n" + "|-".repeat(5_000) + "\n|a".repeat(900)),
                stored("upgrade.md", "Text."));

        assertThat(read(PRODUCT)).containsExactly("a.txt", "upgrade.md");
        assertThat(catalogue.index(PRODUCT).problems()).hasSize(3).allMatch(p -> p.contains("was not read"));
    }

    @Test
    void theRecipeSelectsAmongStoredFilesAndTheRestIsReported() {
        List<NoteRef> files = Stream.of(
                        "24.02/upgrade.md", "24.02/api.md", "24.06/own.md", "named/24.02/a.md", "named/24.02/b.md")
                .map(path -> stored(path, "Text."))
                .toList();
        NoteSource notes = new NoteCache(store)
                .source(files, Recipes.load(null).find("ejabberd").orElseThrow().notes()::includes);

        assertThat(notes.analyse(List.of("documents"), ParsedNotes::documents)).hasSize(4);
        assertThat(notes.ignored().orElseThrow()).endsWith("ignored: 24.02/api.md");
    }

    private List<String> read(String product) {
        return catalogue
                .notes(product)
                .analyse(
                        List.of("paths"),
                        notes -> notes.documents().stream()
                                .map(d -> d.source().path())
                                .toList());
    }
}

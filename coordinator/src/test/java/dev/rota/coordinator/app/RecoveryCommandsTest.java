package dev.rota.coordinator.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.codec.SnapshotCodec;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.journal.RaftJournal;
import dev.rota.coordinator.journal.storage.DiskFiles;
import dev.rota.coordinator.journal.storage.Frame;
import dev.rota.coordinator.journal.storage.JournalDirectory;
import dev.rota.coordinator.journal.storage.LogRecord;
import dev.rota.coordinator.journal.storage.MemberIdentity;
import dev.rota.coordinator.journal.storage.RecordLog;
import dev.rota.coordinator.journal.storage.Roster;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.security.Authority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code backup}, {@code verify-backup}, {@code restore} and {@code recover} on the files of a stopped coordinator. */
class RecoveryCommandsTest {
    private static final String CONFIG = """
            name: c1
            data: data
            listen: 127.0.0.1:0
            clusters: {chat: {recipe: sample, nodes: [{name: n1}]}}
            """;
    private static final byte[] NOTE = "Upgrade node by node.\n".getBytes(UTF_8);
    private static final String NOTE_FILE =
            "data/artifacts/sha256/" + Digest.sha256(NOTE).substring(0, 2) + "/" + Digest.sha256(NOTE);

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void setUp() throws IOException {
        Authority.init(old("data/ca"), "c1", Instant::now)
                .issueCoordinator("c1", List.of("127.0.0.1"))
                .writeTo(old("data/tls"));
        write(old("c.yaml"), CONFIG.getBytes(UTF_8));
        write(old(NOTE_FILE), NOTE);
    }

    @Test
    void aFreshHostGetsTheStateAndEveryFileThatTheConfigurationNames() throws IOException, JournalException {
        journal("c1");
        Path secret = write(directory.resolve("elsewhere/hook"), "https://example.org/secret".getBytes(UTF_8));
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        Files.createDirectory(old("recipes"));
        Files.writeString(
                old("c.yaml"), CONFIG + "recipes: recipes\nnotifications: {chat: {url: {file: " + secret + "}}}\n");
        assertThat(backup()).as(err.toString()).isZero();
        Files.move(secret.resolveSibling(""), directory.resolve("lost"));

        assertThat(restore()).as(err.toString()).isZero();

        assertThat(mode(file())).isEqualTo("rw-------");
        for (String name : List.of("c.yaml", "data/ca/ca-key.pem", "data/tls/key.pem", "data/tls/cert.pem")) {
            assertThat(fresh(name)).hasSameBinaryContentAs(old(name));
            assertThat(mode(fresh(name))).isEqualTo(mode(old(name)));
        }
        assertThat(fresh(NOTE_FILE)).hasBinaryContent(NOTE);
        assertThat(CoordinatorConfig.load(fresh("c.yaml")).notifications()).hasSize(1);
        CoordinatorState state = serve(fresh("data"));
        assertThat(state.notes("sample")).extracting(NoteRef::path).containsExactly("committed.md", "uncommitted.md");
        assertThat(state.calendar().globalPause().orElseThrow().reason()).startsWith("restored from a backup of 2");
        assertThat(state.registry().audit().events().values())
                .extracting(event -> event.request().action())
                .containsExactly("restore-coordinator");
        assertThat(out.toString()).contains(file() + ": verified", "revocations", "audit events", "join tokens");
    }

    @Test
    void aConfigurationInUtf16IsRestored() throws IOException, JournalException {
        journal("c1");
        Files.writeString(old("c.yaml"), CONFIG, StandardCharsets.UTF_16);
        assertThat(backup()).as(err.toString()).isZero();

        assertThat(restore()).as(err.toString()).isZero();

        assertThat(fresh("c.yaml")).hasSameBinaryContentAs(old("c.yaml"));
    }

    @Test
    void onlyTheKeptOperatorsAndLaterCertificatesAreAdmitted() throws IOException, JournalException {
        journal("c1", "c2", "c3");
        Instant earlier = Instant.now().minusSeconds(5);
        backup();

        assertThat(restore("--keep-operator", "*")).isEqualTo(2);
        assertThat(restore("--keep-operator", "ada")).as(err.toString()).isZero();
        assertThat(recover("--keep-operator", "ada")).isZero();

        assertThat(out.toString()).contains("All operators but ada are revoked");
        for (Path data : List.of(fresh("data"), old("data"))) {
            Access access = serve(data).registry().access();
            assertThat(admits(access, Principal.operator("eve"), earlier)).isFalse();
            assertThat(admits(access, Principal.operator("eve"), Instant.now().truncatedTo(ChronoUnit.SECONDS)))
                    .isTrue();
            assertThat(admits(access, Principal.operator("ada"), earlier)).isTrue();
            assertThat(admits(access, new Principal(Principal.Kind.AGENT, "n1"), earlier))
                    .isTrue();

            Access again = access.revokingOperators(List.of("eve"), "restore", "", Instant.now());
            assertThat(admits(again, Principal.operator("eve"), earlier))
                    .as("after a second restore")
                    .isFalse();
        }
    }

    private static boolean admits(Access access, Principal principal, Instant issued) {
        return access.revocationOf(new KnownCertificate(principal, "", issued, Instant.MAX, true))
                .isEmpty();
    }

    @Test
    void aBackupOfOneOfSeveralHasOnlyCommittedRecords() throws IOException, JournalException {
        journal("c1", "c2", "c3");

        assertThat(backup()).isZero();
        assertThat(restore()).isZero();

        assertThat(serve(fresh("data")).notes("sample"))
                .extracting(NoteRef::path)
                .containsExactly("committed.md");
    }

    @Test
    void aDamagedOrTruncatedBackupChangesNothing() throws IOException, JournalException {
        journal("c1");
        backup();
        byte[] whole = Files.readAllBytes(file());
        List<byte[]> broken = new ArrayList<>();
        for (int at = 0; at < whole.length; at += 509) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            broken.add(flipped);
            broken.add(Arrays.copyOf(whole, at));
        }
        broken.add(Arrays.copyOf(whole, whole.length - 1));

        for (byte[] bytes : broken) {
            Files.write(file(), bytes);
            assertThat(restore()).isEqualTo(1);
            assertThat(err.toString()).startsWith("error: " + file() + " is not a usable backup");
            assertThat(fresh("")).doesNotExist();
        }
        assertThat(run("verify-backup", file().toString())).isEqualTo(1);
    }

    @Test
    void nothingIsOverwritten() throws IOException, JournalException {
        journal("c1");
        backup();
        Files.move(file(), directory.resolve("first.tar"));
        Files.writeString(file(), "precious");
        assertThat(backup()).isEqualTo(1);
        assertThat(file()).hasContent("precious");
        Files.delete(file());
        Files.move(directory.resolve("first.tar"), file());

        assertThat(run("restore", "--config", old("c.yaml").toString(), "--from", file().toString()))
                .isEqualTo(1);
        assertThat(err.toString()).contains("journal exists", "never overwrites");

        write(fresh("data/ca/ca-key.pem"), "another authority".getBytes(UTF_8));
        assertThat(restore()).isEqualTo(1);
        assertThat(err.toString()).contains("ca-key.pem differs from the backup");
        assertThat(fresh("c.yaml")).doesNotExist();

        Files.delete(fresh("data/ca/ca-key.pem"));
        Files.writeString(fresh("c.yaml"), CONFIG.replace("c1", "c2"));
        assertThat(restore()).isEqualTo(2);

        Files.writeString(fresh("c.yaml"), CONFIG + "# edited\n");
        assertThat(restore()).isZero();
        assertThat(fresh("c.yaml")).content(UTF_8).contains("# edited");
        assertThat(out.toString()).contains("Kept " + fresh("c.yaml"));
    }

    @Test
    void anInterruptedRestoreCanBeRepeated() throws IOException, JournalException {
        journal("c1");
        backup();
        restore();
        Files.move(fresh("data/journal"), fresh("data/.journal.partial"));
        Files.delete(fresh(NOTE_FILE));

        assertThat(restore()).as(err.toString()).isZero();

        assertThat(fresh(NOTE_FILE)).hasBinaryContent(NOTE);
        assertThat(serve(fresh("data")).notes("sample")).hasSize(2);
    }

    @Test
    void aDamagedArtifactFailsTheBackupButTheStateIsSaved() throws IOException, JournalException {
        journal("c1");
        Files.writeString(old(NOTE_FILE), "rotten");

        assertThat(backup()).isEqualTo(1);
        assertThat(err.toString()).contains("missing or damaged", "note committed.md");
        assertThat(out.toString()).doesNotContain("verified");

        assertThat(restore()).isZero();
        assertThat(out.toString()).contains("Upload these missing files again: note committed.md");
    }

    @Test
    void rootRestoresForTheCoordinatorsUser() throws IOException, JournalException {
        assumeTrue(Ownership.isRoot());
        journal("c1", "c2", "c3");
        UserPrincipal nobody =
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        for (Path path : tree(old("data"))) {
            Files.setOwner(path, nobody);
        }

        assertThat(backup()).isZero();
        assertThat(restore()).isZero();
        assertThat(recover()).isZero();

        for (Path data : List.of(fresh("data"), old("data"))) {
            for (Path path : tree(data)) {
                assertThat(Files.getOwner(path)).as(path.toString()).isEqualTo(nobody);
            }
        }
        assertThat(Files.getOwner(fresh("c.yaml")).getName()).isEqualTo("root");
    }

    @ParameterizedTest
    @ValueSource(strings = {"held", "scripted", "rolled-back"})
    void aJournalOfTheReleasedVersionIsRestoredWhole(String recording) throws IOException, JournalException {
        Path archive = Path.of("src/test/resources/released/d9bb2f7", recording + ".zip");
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    write(old("data/" + entry.getName()), zip.readAllBytes());
                }
            }
        }
        CoordinatorState recorded = SnapshotCodec.decode(Files.readAllBytes(old("data/state")));

        assertThat(backup("--no-artifacts")).as(err.toString()).isZero();
        assertThat(restore()).as(err.toString()).isZero();

        CoordinatorState restored = serve(fresh("data"));
        assertThat(restored.releases()).isNotEmpty().isEqualTo(recorded.releases());
        assertThat(restored.plans()).isEqualTo(recorded.plans());
        assertThat(restored.runs()).isEqualTo(recorded.runs());
        assertThat(restored.inOrder().stream().map(r -> List.of(r.status(), r.history())))
                .isEqualTo(recorded.inOrder().stream()
                        .map(r -> List.of(r.status(), r.history()))
                        .toList());
        assertThat(restored.calendar().globalPause()).isPresent();
        assertThat(out.toString()).contains("without their files", "Upload these missing files again: release shop");
    }

    @Test
    void recoveryKeepsEveryRecordAndACopyOfTheJournal() throws IOException, JournalException {
        journal("c1", "c2", "c3");
        byte[] records = Files.readAllBytes(old("data/journal/records"));

        assertThat(recover("--dry-run")).isZero();
        assertThat(out.toString()).contains("term 4, index 3. Voters: c1, c2, c3.");
        assertThat(old("data/journal/records")).hasBinaryContent(records);

        assertThat(recover()).as(err.toString()).isZero();
        assertThat(recover()).isZero();

        assertThat(out.toString()).contains("c1 is now the only voter", "already the only voter");
        assertThat(tree(old("data")))
                .filteredOn(path -> path.toString().matches(".*/journal\\.before-\\d+/records"))
                .singleElement()
                .satisfies(copy -> assertThat(copy).hasBinaryContent(records));
        CoordinatorState state = serve(old("data"));
        assertThat(state.notes("sample")).hasSize(2);
        assertThat(state.calendar().globalPause()).isPresent();
    }

    @Test
    void recoveryIsRefusedWhileACoordinatorRuns() throws IOException, JournalException {
        journal("c1", "c2", "c3");
        try (JournalDirectory running = JournalDirectory.open(old("data/journal"))) {
            assertThat(recover()).isEqualTo(1);
            assertThat(err.toString()).contains(running.path() + ": in use");
        }
        try (ServerSocket peer = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + peer.getLocalPort();
            Files.writeString(old("c.yaml"), CONFIG + "coordinators: [{name: c2, peer: '" + address + "'}]\n");

            assertThat(recover()).isEqualTo(1);
            assertThat(err.toString()).contains("other coordinators are running: c2 (" + address + ")");
            assertThat(old("data/journal/snapshot")).doesNotExist();
            assertThat(backup()).isZero();
            assertThat(restore()).isEqualTo(1);
            assertThat(fresh("")).doesNotExist();
            assertThat(recover("--force")).isZero();
        }
    }

    @Test
    void aMissingJournalOrBackupIsAUsageError() {
        assertThat(backup()).isEqualTo(2);
        assertThat(recover()).isEqualTo(2);
        assertThat(err.toString()).contains("contains no journal");
        assertThat(restore()).isEqualTo(2);
        assertThat(directory).isDirectoryNotContaining(Files::isRegularFile);
        assertThat(old("data/journal")).doesNotExist();
    }

    /** Writes a journal of these voters, whose last record is not known to be committed. */
    private void journal(String... voters) throws IOException, JournalException {
        DiskFiles files = new DiskFiles(Files.createDirectories(old("data/journal")));
        Roster roster = new Roster("cluster", new TreeMap<>());
        for (String voter : voters) {
            roster = roster.with(voter, voter);
        }
        MemberIdentity.open(files, "c1", "c1", "journal").begun(roster).store(files);
        List<byte[]> entries = new ArrayList<>(List.of(JournalState.activation(FeatureLevel.SUPPORTED)));
        JournalState state = JournalState.empty().apply(entries.get(0)).next();
        for (String path : List.of("committed.md", "uncommitted.md")) {
            NoteRef note = new NoteRef(path, Digest.sha256(NOTE), NOTE.length);
            JournalState.Decision decision =
                    state.decide(new Entry.NotesImported("", "sample", List.of(note)), CoordinatorStateMachine::apply);
            entries.add(decision.bytes().toByteArray());
            state = decision.next();
        }
        try (RecordLog log = RecordLog.open(files, 4096)) {
            log.vote(4, null);
            log.append(entries.stream()
                    .map(entry -> new LogRecord(4, Frame.entry(entry).toBytes()))
                    .toList());
            log.commit(2);
        }
    }

    /** The state with which the journal leads on its own. */
    private static CoordinatorState serve(Path data) throws JournalException {
        try (RaftJournal journal = new RaftJournal(data.resolve("journal"), "c1", Optional.empty())) {
            Replica replica = new Replica(
                    journal, leader -> {}, failure -> {}, CoordinatorStateMachine::apply, (index, entry, a, b) -> {});
            journal.start(replica);
            journal.barrier().toCompletableFuture().join();
            return replica.state();
        }
    }

    private int backup(String... options) {
        return run(options, "backup", "--config", old("c.yaml").toString(), "--out", file().toString());
    }

    private int restore(String... options) {
        return run(options, "restore", "--config", fresh("c.yaml").toString(), "--from", file().toString());
    }

    private int recover(String... options) {
        return run(options, "recover", "--config", old("c.yaml").toString());
    }

    private int run(String[] options, String... words) {
        return run(Stream.concat(Stream.of(words), Stream.of(options)).toArray(String[]::new));
    }

    private int run(String... words) {
        err.getBuffer().setLength(0);
        return Main.run(words, new PrintWriter(out, true), new PrintWriter(err, true));
    }

    private Path file() {
        return directory.resolve("backup.tar");
    }

    private Path old(String name) {
        return directory.resolve("old").resolve(name);
    }

    private Path fresh(String name) {
        return directory.resolve("fresh").resolve(name);
    }

    private static Path write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        return Files.write(file, content);
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.toList();
        }
    }
}

package dev.rota.agent.action.archive;

import static dev.rota.agent.action.archive.StoreBench.assertState;
import static dev.rota.agent.action.archive.StoreBench.describe;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.store.TreeSize;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup that reuses stored files is that of the stopped product, whatever happened to the files before. */
class StoredTreeTest {
    @TempDir
    Path dir;

    private StoreBench store;

    @BeforeEach
    void onAReliableFileSystem() throws IOException, InterruptedException {
        assumeThat(Shell.run(dir, "stat -f -c %T .").strip()).isIn("ext2/ext3", "xfs", "btrfs", "zfs");
        store = new StoreBench(dir);
    }

    @AfterEach
    void endTheWorker() {
        WaitingWorker.take().ifPresent(WorkerProcess::kill);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void everyBackupRestoresTheStateThatItSaw(int seed) throws ActionFailure, IOException, InterruptedException {
        Random random = new Random(seed);
        RandomChanges changes = new RandomChanges(dir, random);
        changes.createTree();
        store.backUpQuickly("h1");
        Set<String> first = describe(store.files);
        changes.apply(random.nextInt(10));
        store.precopy(bytes -> changes.applySometimes());
        changes.apply(random.nextInt(10));

        Map<String, String> facts = store.backUp("h2");

        assertThat(facts.get("backup.files"))
                .isEqualTo(
                        Shell.run(dir, "find files -type f -printf . | wc -c").strip());
        assertState(store.restoreElsewhere("h2"), describe(store.files));
        FileTrees.delete(store.places.backup("h2", "n1"));
        changes.apply(random.nextInt(10));
        store.rollBack("h1");
        assertState(store.files, first);
    }

    @Tag("core")
    @ParameterizedTest
    @MethodSource("seeds")
    void manyRandomChanges(int seed) throws ActionFailure, IOException, InterruptedException {
        everyBackupRestoresTheStateThatItSaw(seed);
    }

    static IntStream seeds() {
        return IntStream.range(3, 15);
    }

    @Test
    void aLaterBackupReadsAndStoresOnlyWhatChanged() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.precopy();
        Shell.run(dir, "echo new >files/b; mkdir files/in; echo 1 >files/in/c");
        assertThat(TreeSizes.of(store.context(), store.files, List.of(store.files)))
                .isEqualTo(new TreeSize(3, (2 << 20) + 6, 6, false));
        assertThat(store.backUpQuickly("h1")).isLessThan(2000);
        assertThat(objects("h1", "")).isEqualTo(3);

        Shell.run(dir, "mv files/a files/in/moved; echo 2 >files/in/c");
        store.backUpQuickly("h2");

        assertThat(objects("h2", "-links 2")).isEqualTo(2);
        assertThat(store.places.precopy()).isEmptyDirectory();
        FileTrees.delete(store.places.backup("h1", "n1"));
        assertRestores("h2");
        assertThat(Shell.run(store.tree("h2"), """
                        sha=$(awk '$2 == "./in/c" { print $3 }' index) && ls objects/*/"$sha".zst | wc -l
                        """)).isEqualTo("1\n");
    }

    @Test
    void aBackupThatIsRepeatedKeepsItsStoredFiles() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.backUpQuickly("h1");

        StoredPaths.discard(store.places.backup("h1", "n1"), store.places);

        assertThat(store.backUpQuickly("h1")).isLessThan(2000);
        Shell.run(dir, "echo new >files/b");
        store.backUpQuickly("h1");
        assertThat(Bulk.of(store.archive("h1"))).hasSize(1);
        assertRestores("h1");
    }

    @Test
    void aFileThatShrinksWhileItIsCopiedIsStoredAgain() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.precopy(bytes -> {
            try (FileChannel file = FileChannel.open(store.files.resolve("a"), WRITE)) {
                file.truncate(1000);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        store.backUpQuickly("h1");
        assertRestores("h1");
    }

    /** A write to a page that is already dirty changes no time. */
    @Test
    void aWriteThroughAMemoryMapIsNoticed() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        try (FileChannel file = FileChannel.open(dir.resolve("files/a"), READ, WRITE)) {
            MappedByteBuffer map = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
            map.put(0, (byte) 1);
            store.precopy();
            map.put(0, (byte) 2);
        }
        store.backUpQuickly("h1");
        assertRestores("h1");
    }

    @Test
    void theFilesOnTmpfsAreReadEachTime() throws ActionFailure, IOException, InterruptedException {
        assumeThat(Shell.run(dir, "stat -f -c %T /dev/shm").strip()).isEqualTo("tmpfs");
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "rota");
        try {
            StoreBench other = new StoreBench(memory, dir.resolve("data"));
            Shell.run(memory, "mkdir files; head -c 2M /dev/urandom >files/a");
            other.precopy();
            assertThat(other.backUpQuickly("h1")).isGreaterThan(2 << 20);
        } finally {
            FileTrees.delete(memory);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rm */summary", "rm */index", "echo | tee -a */index", "rm */objects/*/*", "rm -r */objects"})
    void anAlteredPrecopyIsNotTrusted(String alteration) throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.precopy();
        Shell.run(store.places.precopy(), "sleep 0.02; " + alteration);
        store.backUpQuickly("h1");
        assertRestores("h1");
    }

    @Test
    void aDamagedObjectOfAnEarlierBackupIsNotShared() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.backUpQuickly("h1");
        Shell.run(
                store.tree("h1"),
                "for object in objects/*/*; do printf damage | dd of=$object conv=notrunc status=none; done");
        store.backUpQuickly("h2");
        assertRestores("h2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for o in objects/*/*; do printf damage | dd of=$o bs=1 seek=5000 conv=notrunc status=none; done",
                "set -- objects/*/*; mv $1 swap; mv $2 $1; mv swap $2",
                "rm objects/*/*",
                "sed -i s/644/666/ index"
            })
    void damageFailsTheVerificationAndTheRestore(String damage)
            throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.backUpQuickly("h1");
        Shell.run(dir, "echo newer >files/a");
        Set<String> current = describe(store.files);

        Shell.run(store.tree("h1"), damage);

        assertFails(() -> store.verify("h1"), StepCode.BACKUP_UNREADABLE);
        assertFails(() -> store.rollBack("h1"), StepCode.BAD_ARCHIVE);
        assertState(store.files, current);
    }

    @Test
    void aBackupWithoutItsStoredTreeIsMissing() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.backUpQuickly("h1");
        assertThat(store.verify("h1")).containsEntry("backup.files", "2");
        FileTrees.delete(store.tree("h1"));
        assertFails(() -> store.verify("h1"), StepCode.BACKUP_MISSING);
        assertFails(() -> store.rollBack("h1"), StepCode.BAD_ARCHIVE);
    }

    @ParameterizedTest
    @CsvSource({
        "stopped, '', r.1, true",
        "yes, '', r.1, true",
        "'', '', r.1, false",
        "stopped, yes, r.1, false",
        "stopped, '', r.1.back, false"
    })
    void onlyAForwardHopWithABackupMakesAPrecopy(String backup, String restore, String hop, boolean runs)
            throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.values.putAll(Map.of("hop.backup", backup, "hop.restore", restore, "hop.id", hop));
        store.archiveTo(store.places.precopy());
        assertThat(Files.exists(store.places.precopy())).isEqualTo(runs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWorkerOfThePrecopyMakesTheBackupIfItStillRuns(boolean killed)
            throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        store.archiveTo(store.places.precopy());
        List<ProcessHandle> waiting = workers();
        assertThat(waiting).hasSize(1);
        if (killed) {
            waiting.get(0).destroyForcibly();
            Shell.run(
                    dir,
                    "while [ -e /proc/%d ]; do sleep 0.05; done; sleep 0.1"
                            .formatted(waiting.get(0).pid()));
        }

        store.backUp("h1");

        assertThat(workers()).isEmpty();
        assertRestores("h1");
    }

    private static List<ProcessHandle> workers() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("/java"))
                .toList();
    }

    @Test
    void smallTreesAndArchivesOutsideABackupStayOneFile() throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, "mkdir files; echo 1 >files/a");
        store.backUp("h1");
        largeFiles();
        store.archiveTo(dir.resolve("elsewhere.tar.zst"));
        assertThat(Bulk.of(store.archive("h1"))).isEmpty();
        assertThat(Bulk.of(dir.resolve("elsewhere.tar.zst"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holesStayHolesAndZerosStayAllocated(boolean stored) throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, """
                mkdir files; head -c 1M /dev/zero >files/zeros
                truncate -s 8M files/sparse; echo data >>files/sparse; truncate -s 16M files/sparse
                """);
        if (!stored) {
            store.values.remove("backup.precopy");
        }
        store.backUp("h1");

        assertRestores("h1");
        assertThat(Bulk.of(store.archive("h1"))).hasSize(stored ? 1 : 0);
        assertThat(Shell.run(dir, "find restored -type f -printf '%f %k\\n' | awk '$2 > 100 { print $1 }'"))
                .isEqualTo("zeros\n");
        assertThat(TreeSizes.of(store.context(), store.files, List.of()).bytes())
                .isLessThan(1100 << 10);

        // restic fills the holes of a copy.
        ArchiveTrees copies = new ArchiveTrees(dir, 0, new Progress(Instant::now, sample -> {}));
        copies.unpack(store.places.backup("h1", "n1"), Files.createDirectory(dir.resolve("copy")));
        Shell.run(dir, "cp -a --sparse=never copy fetched");
        copies.pack(dir.resolve("fetched"), Files.createDirectories(store.places.backup("h2", "n1")));
        assertRestores("h2");
        assertThat(Shell.run(dir, "find restored -type f -printf '%f %k\\n' | awk '$2 > 100 { print $1 }'"))
                .isEqualTo("zeros\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3000})
    void snapshotsAreNeitherSavedNorReplaced(int kilobytes) throws ActionFailure, IOException, InterruptedException {
        assumeThat(RunAs.agentIsRoot()).isTrue();
        Shell.run(dir, """
                mkdir -p files/.snapshots files/.snapshot; head -c %dK /dev/urandom >files/a; echo old | tee files/.snapshots/1 >files/.snapshot/own
                chown 33 files files/.snapshot
                """.formatted(kilobytes));
        store.backUp("h1");
        Shell.run(dir, "echo new | tee files/.snapshots/1 >files/.snapshot/own");

        store.rollBack("h1");

        assertThat(Shell.run(dir, "cat files/.snapshots/1 files/.snapshot/own")).isEqualTo("new\nold\n");
        assertThat(store.restoreElsewhere("h1").resolve(".snapshots")).doesNotExist();
    }

    private long objects(String hop, String test) throws IOException, InterruptedException {
        return Shell.run(store.tree(hop), "find objects -type f " + test)
                .lines()
                .count();
    }

    private void largeFiles() throws IOException, InterruptedException {
        Shell.run(
                dir,
                "mkdir -p files; for name in a b; do head -c 2M /dev/urandom >files/$name; done; chmod 644 files/*");
    }

    private void assertRestores(String hop) throws ActionFailure, IOException, InterruptedException {
        assertState(store.restoreElsewhere(hop), describe(store.files));
    }

    static void assertFails(ThrowingCallable call, StepCode code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ActionFailure.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}

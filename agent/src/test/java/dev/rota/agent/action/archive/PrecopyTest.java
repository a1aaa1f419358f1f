package dev.rota.agent.action.archive;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.RawPath;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Text;
import java.io.IOException;
import java.io.InputStream;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup that uses a precopy is that of the stopped product, whatever happened to the files before. */
class PrecopyTest {
    private static final List<String> FILE_CHANGES = List.of(
            "touch -r \"$1\" time; printf x | dd of=\"$1\" conv=notrunc status=none; touch -r time \"$1\"",
            "echo more >>\"$1\"",
            ": >\"$1\"",
            "rm \"$1\"",
            "rm \"$1\"; ln -s /nowhere \"$1\"",
            "rm \"$1\"; mkdir \"$1\"",
            "mv \"$1\" \"$new\"",
            "ln \"$1\" \"$new\"",
            "chmod 741 \"$1\"",
            "tr 1 2 <\"$1\" >\"$new\"; touch -r \"$1\" \"$new\"; mv \"$new\" \"$1\"");
    private static final List<String> DIRECTORY_CHANGES = List.of(
            "mv \"$1\" \"$new\"",
            "mv \"$1\" \"$new\"; ln -s \"$PWD/$new\" \"$1\"",
            "mv \"$1\" \"$new\"; cp -a \"$new\" \"$1\"",
            "rm -r \"$1\"",
            "echo new >\"$1/${new##*/}\"");

    @TempDir
    Path dir;

    private Bench bench;
    private Path archive;
    private Path precopy;

    private interface Step<T> {
        T call() throws ActionFailure, IOException, InterruptedException;
    }

    @BeforeEach
    void onAReliableFileSystem() throws IOException, InterruptedException {
        assumeThat(Shell.run(dir, "stat -f -c %T .").strip()).isIn("ext2/ext3", "xfs", "btrfs", "zfs");
        bench = new Bench(dir);
        archive = dir.resolve("backup/b.tar.zst");
        precopy = bench.context.places().precopy();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void changesDuringAndAfterThePrecopyAreInTheBackup(int seed)
            throws ActionFailure, IOException, InterruptedException {
        Random random = new Random(seed);
        Shell.run(dir, RoundTripTest.tree(random) + """
                [ "$(id -u)" = 0 ] || chmod -R u+w files
                for d in a b c; do mkdir -p files/$d/in; for n in 1 2 3 4; do seq ${n}0000 | tee files/$d/$n >files/$d/in/$n; done; done
                find files -type d -exec touch -d @1000 {} +
                """);
        precopy(() -> random.nextInt(16) == 0 ? change(random) : "");
        for (int i = random.nextInt(10); i > 0; i--) {
            change(random);
        }

        Map<String, String> facts = backUp();

        assertThat(Bulk.of(archive)).hasSize(1);
        assertRestores();
        assertThat(facts.get("backup.files"))
                .isEqualTo(
                        Shell.run(dir, "find files -type f -printf . | wc -c").strip());
        assertThat(describe(restoredManually())).isEqualTo(describe(dir));
    }

    @Tag("core")
    @ParameterizedTest
    @MethodSource("seeds")
    void manyRandomChanges(int seed) throws ActionFailure, IOException, InterruptedException {
        changesDuringAndAfterThePrecopyAreInTheBackup(seed);
    }

    static IntStream seeds() {
        return IntStream.range(4, 24);
    }

    @Test
    void theArchiveHasOnlyWhatChangedAndARepeatedBackupReplacesItsBulk()
            throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        Shell.run(dir, "echo new >files/b");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(backUp()).containsEntry("backup.bytes", Long.toString(Files.size(archive) + Files.size(bulk())));
            assertThat(Files.size(archive)).isLessThan(2000);
        }
        precopy();
        backUp();
        FileTrees.delete(precopy);
        assertThat(Bulk.of(archive)).hasSize(1);
        assertRestores();

        backUp();
        assertThat(Bulk.of(archive)).isEmpty();
    }

    @Test
    void aFileThatShrinksWhileItIsCopiedIsArchivedAgain() throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, "mkdir files; head -c 1M /dev/urandom >files/a");
        precopy(() -> Shell.run(dir, "truncate -s 1000 files/a"));
        backUp();
        assertThat(Bulk.of(archive)).isEmpty();
        assertRestores();
    }

    /** A write to a page that is already dirty changes no time. */
    @Test
    void aWriteThroughAMemoryMapIsNoticed() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        try (FileChannel file = FileChannel.open(dir.resolve("files/a"), READ, WRITE)) {
            MappedByteBuffer map = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
            map.put(0, (byte) 1);
            precopy();
            map.put(0, (byte) 2);
        }
        backUp();
        assertRestores();
    }

    @Test
    void recentLinkedSkippedAndReplacedFilesAreLeftOut() throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, """
                mkdir -p files/skipped files/.rota-replaced-1
                echo 1 | tee files/skipped/a files/.rota-replaced-1/a files/linked >files/plain
                ln files/linked outside
                echo "$(pwd -P)/files/skipped" >.rota-skip
                """);
        List<Path> paths = List.of(dir.resolve("files"), dir.resolve(".rota-skip"));
        assertThat(new PrecopyWriter(paths, Instant.MAX, false).bytes()).isEqualTo(2 + Files.size(paths.get(1)));
        assertThat(new PrecopyWriter(paths, Instant.now().minusSeconds(3600), false).bytes())
                .isZero();
    }

    @Test
    void tmpfsIsLeftOut() throws ActionFailure, IOException, InterruptedException {
        assumeThat(Shell.run(dir, "stat -f -c %T /dev/shm").strip()).isEqualTo("tmpfs");
        Path file = Files.writeString(Files.createTempFile(Path.of("/dev/shm"), "rota", ""), "data");
        try {
            assertThat(new PrecopyWriter(List.of(file), Instant.MAX, false).bytes())
                    .isZero();
            assertThat(new PrecopyWriter(List.of(file), Instant.MAX, true).bytes())
                    .isEqualTo(Files.size(file));
        } finally {
            Files.delete(file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm seal", "rm index", "echo >>index", "rm bulk*", "truncate -s -1 bulk*", "touch bulk*"})
    void anAlteredPrecopyIsNotUsed(String alteration) throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        Shell.run(precopy, alteration);
        backUp();
        assertThat(Bulk.of(archive)).isEmpty();
        assertThat(precopy).doesNotExist();
        assertRestores();
    }

    @Tag("core")
    @Test
    void outdatedCopiesGiveWayToTheRoomForTheRestore() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        Shell.run(dir, "truncate -s 2G files/b");
        long floor = DiskSpace.free(dir) - (3L << 30);
        assumeThat(floor).isPositive();

        new Bench(dir, Optional.empty(), Bench.nowhere(), floor)
                .perform(new Work.Archive(List.of("${root}/files"), archive.toString()));

        assertThat(precopy).doesNotExist();
        assertThat(Bulk.of(archive)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedOrMissingBulkFailsTheVerificationAndTheRestore(boolean verifiedBefore)
            throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        String sha256 = backUp().getOrDefault("backup.sha256", "");
        BackupVerifier verifier = new BackupVerifier(dir);
        Step<Map<String, String>> verify =
                () -> verifier.verify(dir.resolve("backup"), sha256, new Progress(Clock.systemUTC(), sample -> {}));
        if (verifiedBefore) {
            assertThat(verify.call()).containsEntry("backup.files", "2");
        }

        Shell.run(dir, "printf damage | dd of=" + bulk() + " bs=1 seek=5000 conv=notrunc status=none");
        assertFails(verify::call, StepCode.BACKUP_CHANGED);
        assertFails(this::assertRestores, StepCode.BAD_ARCHIVE);
        Files.delete(bulk());
        assertFails(verify::call, StepCode.BACKUP_MISSING);
        assertFails(this::assertRestores, StepCode.BAD_ARCHIVE);
        assertThat(dir.resolve("restored")).isEmptyDirectory();
    }

    @Test
    void theRoomCheckCountsThePrecopyOnce() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        Shell.run(dir, "head -c 1M /dev/urandom >files/c");
        RoomEstimate room =
                new RoomEstimate(new Bench(dir, Optional.empty(), Bench.nowhere(), 1L << 60).context, bench.deadline());

        room.addBackup(new Work.Archive(List.of("${root}/files"), archive.toString()), false);

        long missing = (5 << 20) - Files.size(precopy.resolve(Precopy.BULK));
        assertThatThrownBy(room::require).hasMessageContaining("needs " + Text.size(missing) + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "stopped, '', r.1, true",
        "yes, '', r.1, false",
        "'', '', r.1, false",
        "stopped, yes, r.1, false",
        "stopped, '', r.1.back, false"
    })
    void onlyAForwardHopWithAStoppedBackupReplacesThePrecopy(String backup, String restore, String hop, boolean runs)
            throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        StepContext base = bench.context;
        StepContext context = new StepContext(
                base.recipe(),
                new TemplateExpander(Map.of("hop.backup", backup, "hop.restore", restore, "hop.id", hop)),
                base.user(),
                base.places(),
                Optional.empty(),
                Bench.nowhere(),
                4096,
                0,
                base.clock());

        var unused = new ArchiveAction()
                .perform(
                        new Work.Archive(List.of(dir + "/files"), precopy.toString()),
                        new ActionTask(context, dir, bench.deadline(), text -> {}));

        // These files are too few and too new for another.
        assertThat(Files.notExists(precopy)).isEqualTo(runs);
    }

    @Test
    void omittedPathsAreNeitherMeasuredNorRestored() throws ActionFailure, IOException, InterruptedException {
        largeFiles();
        precopy();
        backUp();
        Path into = Files.createDirectory(dir.resolve("into"));
        List<Path> paths = ArchiveJob.into(into, List.of(Path.of("files/a")));
        String sha256 = BackupVerifier.archives(dir.resolve("backup")).firstKey();
        Progress progress = new Progress(Clock.systemUTC(), sample -> {});

        ArchiveRunner.run(ArchiveJob.of(ArchiveJob.Operation.RESTORE, archive, paths, sha256, bench.context), progress);

        assertThat(Shell.run(into, "ls files")).isEqualTo("b\n");
        ArchiveJob measure = ArchiveJob.of(ArchiveJob.Operation.MEASURE, archive, paths, "", bench.context);
        assertThat(ArchiveRunner.run(measure, progress).sizes()).containsEntry(Path.of("files"), (2L << 20) + 4096);
    }

    @Test
    void aFileOfTheBulkIsNotWrittenThroughALinkOfTheArchive() throws IOException {
        Path into = Files.createDirectory(dir.resolve("into"));
        Extractor extractor = new Extractor(into, 0, true);
        extractor.accept(entry(ArchiveEntry.Kind.SYMBOLIC_LINK, "link", dir.toString()), InputStream.nullInputStream());
        assertThatThrownBy(() ->
                        extractor.accept(entry(ArchiveEntry.Kind.FILE, "link/a", ""), InputStream.nullInputStream()))
                .isInstanceOf(BadArchiveException.class);
        assertThat(dir.resolve("a")).doesNotExist();
    }

    private static ArchiveEntry entry(ArchiveEntry.Kind kind, String name, String target) {
        return new ArchiveEntry(
                kind,
                new RawPath(name),
                new RawPath(target),
                0600,
                FileTime.fromMillis(0),
                Optional.empty(),
                false,
                Map.of());
    }

    private void largeFiles() throws IOException, InterruptedException {
        Shell.run(dir, "mkdir files; for name in a b; do head -c 2M /dev/urandom >files/$name; done");
    }

    private String change(Random random) throws IOException, InterruptedException {
        boolean file = random.nextInt(4) > 0;
        List<String> changes = file ? FILE_CHANGES : DIRECTORY_CHANGES;
        return Shell.run(dir, """
                find files -mindepth 1 -type %s -print0 | sort -z >names
                sed -zn "$((%d %% $(tr -cd '\\0' <names | wc -c) + 1))p" names | new=files/new%d xargs -0 sh -ec %s -
                """.formatted(
                        file ? "f" : "d",
                        random.nextInt(1000),
                        random.nextInt(1 << 30),
                        Shell.quote(changes.get(random.nextInt(changes.size())))));
    }

    private void precopy() throws ActionFailure, IOException, InterruptedException {
        precopy(() -> "");
    }

    /** Calls {@code meanwhile} after each piece that is read from a file. */
    private void precopy(Step<String> meanwhile) throws ActionFailure, IOException, InterruptedException {
        // File times advance in ticks of up to 10 ms.
        Instant settled = Instant.now();
        Shell.run(dir, "sleep 0.03");
        FileTrees.delete(precopy);
        Files.createDirectories(precopy);
        AtomicInteger passes = new AtomicInteger();
        ArchiveJob job = ArchiveJob.of(
                ArchiveJob.Operation.PRECOPY,
                precopy.resolve(Precopy.BULK),
                List.of(dir.resolve("files")),
                "",
                bench.context);
        ArchiveJob.Listener listener = new ArchiveJob.Listener() {
            @Override
            public void start(String activity, long totalBytes) {
                passes.incrementAndGet();
            }

            @Override
            public void add(long bytes) {
                try {
                    assertThat(passes.get() == 1 ? meanwhile.call() : "").isEmpty();
                } catch (ActionFailure | IOException | InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
        assertThat(new ArchiveOperations(job, listener, false)
                        .precopy(settled, 1)
                        .files())
                .isPositive();
    }

    private Map<String, String> backUp() throws ActionFailure, IOException, InterruptedException {
        return bench.perform(new Work.Archive(List.of("${root}/files"), archive.toString()))
                .facts();
    }

    private Path bulk() throws IOException {
        return Bulk.of(archive).get(0).beside(archive);
    }

    private void assertRestores() throws ActionFailure, IOException, InterruptedException {
        bench.perform(new Work.Restore(archive.toString(), "${root}/restored", List.of()));
        assertThat(describe(dir.resolve("restored"))).isEqualTo(describe(dir));
    }

    /** The commands of the manual, after decompression. */
    private Path restoredManually() throws IOException, InterruptedException {
        for (Map.Entry<String, Path> part :
                Map.of("archive.tar", archive, "bulk.tar", bulk()).entrySet()) {
            try (InputStream plain = new ZstdInputStreamNoFinalizer(Files.newInputStream(part.getValue()))) {
                Files.copy(plain, dir.resolve(part.getKey()));
            }
        }
        Shell.run(dir, """
                mkdir manual; cd manual
                tar -xOf ../archive.tar --wildcards 'rota+bulk-*' >../list
                tar -xpf ../bulk.tar --xattrs --xattrs-include='*' --numeric-owner --same-order --null -T ../list
                tar -xpf ../archive.tar --xattrs --xattrs-include='*' --numeric-owner --delay-directory-restore
                """);
        return dir.resolve("manual");
    }

    private static String describe(Path parent) throws IOException, InterruptedException {
        return Shell.describe(parent.resolve("files"))
                + Shell.run(parent, "find files -type d -printf '%p %Ts\\n' | sort");
    }

    private static void assertFails(ThrowingCallable call, StepCode code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ActionFailure.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}

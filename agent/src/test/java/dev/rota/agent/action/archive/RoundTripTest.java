package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any tree comes back as it was. */
class RoundTripTest {
    private static final List<String> PIECES = List.of(
            "M\374ller",
            "M\366ller",
            "M\303\274ller",
            "u\314\210",
            "\357\277\275",
            "\360\237\230\200",
            " ",
            "\n",
            "\\",
            "%41",
            "+",
            "?#",
            "-",
            " -> ",
            "..");
    private static final List<Long> IDS = List.of(0L, 33L, 65_534L, 3_000_000L, 4_000_000_000L);

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aRandomTreeSurvives(int seed) throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, tree(new Random(seed)));
        String expected = Shell.describe(dir.resolve("files"));
        Bench bench = new Bench(dir);
        String archive = dir + (seed % 2 == 0 ? "/b.tar.gz" : "/b.tar.zst");

        bench.perform(new Work.Archive(List.of("${root}/files"), archive));
        bench.perform(new Work.Restore(archive, "${root}/restored", List.of()));
        bench.perform(new Work.Copy("${root}/files", "${root}/copied"));
        try (InputStream file = Files.newInputStream(Path.of(archive));
                InputStream plain = seed % 2 == 0 ? new GZIPInputStream(file) : new ZstdInputStreamNoFinalizer(file)) {
            Files.copy(plain, dir.resolve("b.tar"));
        }
        Shell.run(dir, "mkdir gnu; tar -xpf b.tar --delay-directory-restore -C gnu");

        for (String copy : List.of("restored/files", "copied", "gnu/files", "files")) {
            assertThat(Shell.describe(dir.resolve(copy))).as(copy).isEqualTo(expected);
            bench.perform(new Work.Remove(List.of("${root}/" + copy), 0));
            assertThat(dir.resolve(copy)).doesNotExist();
        }
    }

    @Tag("core")
    @ParameterizedTest
    @MethodSource("seeds")
    void manyRandomTreesSurvive(int seed) throws ActionFailure, IOException, InterruptedException {
        aRandomTreeSurvives(seed);
    }

    static IntStream seeds() {
        return IntStream.range(4, 64);
    }

    @Test
    void aLargeTreeSurvivesInAWorkerAndEachPassReportsItsBytes()
            throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, tree(new Random(0)) + "head -c 3000000 /dev/urandom >files/large; touch -d @1000 files");
        Bench bench = new Bench(dir);
        Map<String, Progress.Sample> last = new LinkedHashMap<>();
        AtomicLong seconds = new AtomicLong();
        Progress progress = new Progress(
                () -> Instant.ofEpochSecond(seconds.addAndGet(5)),
                sample -> sample.ifPresent(s -> last.put(s.activity(), s)));
        ActionTask task = new ActionTask(bench.context, dir, bench.deadline(), text -> {}, progress);
        Work.Restore restore = new Work.Restore(dir + "/b.tar.zst", dir + "/restored", List.of());

        var unused = new ArchiveAction().perform(new Work.Archive(List.of(dir + "/files"), restore.from()), task);
        unused = new RestoreAction().perform(restore, task);

        assertThat(last.keySet()).containsExactly("archiving b.tar.zst", "verifying b.tar.zst", "restoring b.tar.zst");
        assertThat(last.values()).allSatisfy(s -> assertThat(s.done()).isBetween(3_000_000L, s.total()));
        Shell.run(dir, "truncate -s -1 b.tar.zst");
        assertThatThrownBy(() -> bench.perform(restore))
                .isInstanceOfSatisfying(
                        ActionFailure.class, e -> assertThat(e.code()).isEqualTo(StepCode.DIGEST_MISMATCH));
        assertThat(Shell.describe(dir.resolve("restored/files"))).isEqualTo(Shell.describe(dir.resolve("files")));
        assertThat(Files.getLastModifiedTime(dir.resolve("restored/files")).toMillis())
                .isEqualTo(1_000_000);
        FileTrees.delete(dir.resolve("restored"));
        FileTrees.delete(dir.resolve("files"));
    }

    @Tag("core")
    @ParameterizedTest
    @ValueSource(strings = {"", "LANG=C.UTF-8", "LANG=xx_XX.UTF-8"})
    void aJvmWithoutTheLauncherKeepsNames(String locale) throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, tree(new Random(0)));
        Path recipe = Path.of("../deploy/doc/examples/files.yaml").toAbsolutePath();
        String agent =
                "env -i PATH=\"$PATH\" %s '%s/bin/java' -cp '%s' dev.rota.agent.app.RotaAgent try '%s' --yes --set archive=$PWD/b.tar.zst"
                        .formatted(
                                locale, System.getProperty("java.home"), System.getProperty("java.class.path"), recipe);

        Shell.run(dir, agent + " --phase backup --set directory=$PWD/files");
        Shell.run(dir, agent + " --phase restore --set directory=$PWD/restored");

        assertThat(Shell.describe(dir.resolve("restored/files"))).isEqualTo(Shell.describe(dir.resolve("files")));
        Shell.run(dir, "chmod -R u+w .");
    }

    /** A script that creates {@code files}. Only root can give files away and read them with any mode. */
    static String tree(Random random) {
        boolean root = RunAs.agentIsRoot();
        List<String> directories = new ArrayList<>(List.of("files"));
        List<String> files = new ArrayList<>(List.of("files/M\374ller", "files/M\366ller"));
        StringBuilder script = new StringBuilder("mkdir files; touch " + String.join(" ", files) + "\n");
        StringBuilder modes = new StringBuilder();
        for (int i = 10; i < 40; i++) {
            String name = pick(directories, random) + "/" + name(random) + i;
            String path = Shell.quote(name);
            int kind = random.nextInt(5);
            switch (kind) {
                case 0 -> {
                    String target = pick(List.of("", "/", "../", "./", "a//"), random)
                            + name(random)
                            + pick(List.of("", "/", "/."), random);
                    script.append("ln -s -- %s %s\n".formatted(Shell.quote(target), path));
                }
                case 1 -> script.append("ln %s %s\n".formatted(pick(files, random), path));
                case 2 -> {
                    script.append("mkdir %s\n".formatted(path));
                    directories.add(name);
                }
                default -> {
                    script.append("seq %s >%s; touch -d @%s.5 %s\n"
                            .formatted(random.nextInt(500), path, random.nextLong(1L << 31), path));
                    files.add(path);
                }
            }
            if (root) {
                script.append("chown -h %s:%s %s\n".formatted(pick(IDS, random), pick(IDS, random), path));
            }
            if (kind > 1) {
                modes.append("chmod %o %s\n".formatted(random.nextInt(010000) | (root ? 0 : 0500), path));
            }
        }
        return script.append(modes).toString();
    }

    /** With its two digits, a name may just fill a tar header's field or reach the limit of 255 bytes. */
    private static String name(Random random) {
        StringBuilder name = new StringBuilder(pick(PIECES, random));
        int length = pick(List.of(0, 0, 12, 91, 92, 93, 100, 253), random);
        while (name.length() < length) {
            name.append((char) random.nextInt(1, 256));
        }
        return name.toString().replace('/', '_');
    }

    private static <T> T pick(List<T> from, Random random) {
        return from.get(random.nextInt(from.size()));
    }
}

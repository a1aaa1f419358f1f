package dev.rota.agent.action.archive;

import static dev.rota.agent.action.archive.StoreBench.assertState;
import static dev.rota.agent.action.archive.StoreBench.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.BundledScripts;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.action.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore of a stored tree touches only what differs, and keeps only that. */
class PartialRestoreTest {
    private static final String CONTENTS =
            "find %s -type f -exec sha256sum {} + | sed 's/^\\\\//' | cut -c 1-64 | sort -u";

    @TempDir
    Path dir;

    private StoreBench store;
    private Path scratch;
    private Set<String> saved;

    @BeforeEach
    void aBackup() throws ActionFailure, IOException, InterruptedException {
        store = new StoreBench(dir);
        scratch = store.places.backup("h1", "n1").resolve("restored");
        Shell.run(dir, """
                mkdir -p files/same files/in/deep files/inner; head -c 2M /dev/urandom >files/same/large
                for name in same/a in/a in/b in/deep/a inner/a; do echo old >files/$name; done
                find files -exec touch -d @1000 {} +
                """);
        store.backUpQuickly("h1");
        saved = describe(store.files);
    }

    @Test
    void onlyTheDifferencesAreUnpackedAndKept() throws ActionFailure, IOException, InterruptedException {
        Shell.run(
                dir,
                "echo new | tee files/in/a >files/in/added; rm -r files/in/deep; chmod 600 files/inner/a; chmod 644 files/inner/a");
        String inodes = Shell.run(dir, "stat -c %i files/same/* files/in files/in/b files/inner/a");

        store.restore("h1", scratch, List.of(dir + "/*"));
        assertThat(Shell.run(scratch, "find files -type f ! -name '.rota-*' | sort"))
                .isEqualTo("files/in/a\nfiles/in/deep/a\n");
        replace("");

        assertState(store.files, saved);
        assertThat(Shell.run(dir, "stat -c %i files/same/* files/in files/in/b files/inner/a"))
                .isEqualTo(inodes);
        assertThat(Shell.run(replaced(), "find . -type f | sort"))
                .isEqualTo("./1%1$s/in/a\n./1%1$s/in/added\n".formatted(store.files));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void separateFilesAreSeparateAgainAndRenamedSkippedOnesReturn(boolean partial)
            throws ActionFailure, IOException, InterruptedException {
        String unsaved = Shell.run(dir, """
                ln -f files/in/a files/in/b; mkdir files/inner/films; echo only >files/inner/films/one
                stat -c '# %i %W %n' "$(pwd -P)/files/inner/films"; mv files/inner files/renamed
                """);
        store.restore("h1", scratch, partial ? List.of(store.files.toString()) : List.of());

        assertThat(Shell.run(dir, script("replace_unsaved=" + Shell.quote(unsaved))))
                .contains("films was renamed");

        assertThat(Shell.run(dir, "echo edited >files/in/a; cat files/in/b files/inner/films/one; ls files"))
                .isEqualTo("old\nonly\nin\ninner\nsame\n");
    }

    @Test
    void aWholeRestoreThatKeepsAHardLinkRestoresTheTimeOfItsDirectory()
            throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, "ln files/in/a outside");
        store.restore("h1", scratch, List.of());

        replace("");

        assertState(store.files, saved);
        assertThat(Files.isSameFile(dir.resolve("outside"), store.files.resolve("in/a")))
                .isTrue();
    }

    @Test
    void anotherDirectoryOfTheSameNameGetsEverything() throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, "mkdir other; cp -a files other");
        store.restore("h1", scratch, List.of(dir + "/other/files"));
        assertState(scratch.resolve("files"), saved);
    }

    @Test
    void skippedPathsStayAndPinnedOnesKeepTheirInodes() throws ActionFailure, IOException, InterruptedException {
        Shell.run(
                dir,
                "mkdir files/cache; for name in cache/a in/a in/b inner/a inner/b; do echo new >files/$name; done");
        String inodes = Shell.run(dir, "stat -c %i files/in/a files/inner");
        store.restore("h1", scratch, List.of(store.files.toString()));

        replace("replace_skipped=$PWD/files/cache replace_pinned=$PWD/files/in/a$newline$PWD/files/inner");

        assertThat(Shell.run(dir, "cat files/cache/a files/in/a files/in/b files/inner/*"))
                .isEqualTo("new\nold\nold\nold\n");
        assertThat(Shell.run(dir, "stat -c %i files/in/a files/inner")).isEqualTo(inodes);
        assertThat(Shell.run(replaced(), "find . -type f -exec cat {} +")).isEqualTo("new\n".repeat(4));
    }

    @Test
    void aDirectoryThatBecomesALinkAfterTheComparisonIsNotFollowed()
            throws ActionFailure, IOException, InterruptedException {
        Shell.run(dir, "echo new >files/in/a; mkdir outside; echo outside >outside/a");
        store.restore("h1", scratch, List.of(store.files.toString()));
        Shell.run(dir, "mv files/in moved; ln -s ../outside files/in");

        assertThat(Shell.run(dir, script("") + " || true")).contains("has changed since it was compared");

        assertThat(dir.resolve("outside/a")).hasContent("outside");
    }

    @Tag("core")
    @Test
    void aMountInsideKeepsItsReplacedFilesOnItsOwnFileSystem() throws ActionFailure, IOException, InterruptedException {
        assumeThat(RunAs.agentIsRoot()).isTrue();
        Shell.run(dir, "mount -t tmpfs none files/inner");
        try {
            Shell.run(dir, "echo old | tee files/inner/a >files/inner/b");
            store.backUpQuickly("h2");
            Shell.run(dir, "echo new | tee files/inner/a >files/inner/c");

            store.rollBack("h2");

            assertThat(Shell.run(dir, "cat files/inner/*")).isEqualTo("old\nold\n");
            assertThat(Shell.run(dir, "find files/inner/.rota-replaced-* -type f -exec cat {} +"))
                    .isEqualTo("new\nnew\n");
        } finally {
            Shell.run(dir, "umount files/inner");
        }
    }

    /** An interrupt kills the worker or the script with SIGKILL. */
    @Tag("core")
    @ParameterizedTest
    @MethodSource("seeds")
    void aKillAtAnyPointLosesNothing(int seed) throws ActionFailure, IOException, InterruptedException {
        Random random = new Random(seed);
        RandomChanges changes = new RandomChanges(dir, random);
        Shell.run(dir, "rm -r files");
        changes.createTree();
        Shell.run(dir, "mkdir files/many; seq 600 | (cd files/many && split -l 1 -a 3)");
        killSoon(random, () -> store.archiveTo(store.places.precopy()));
        changes.apply(5);
        killSoon(random, () -> store.backUp("h2"));
        changes.apply(5);
        store.backUp("h2");
        Set<String> expected = describe(store.files);
        changes.apply(10);
        Shell.run(dir, "find files -name '?a?' -type f -exec sh -c 'for f; do echo \"new $f\" >\"$f\"; done' - {} +");
        List<String> newer = Shell.run(dir, CONTENTS.formatted("files")).lines().toList();

        for (int i = 0; i < 2; i++) {
            killSoon(random, () -> store.rollBack("h2"));
        }
        store.rollBack("h2");

        assertState(store.files, expected);
        assertThat(Shell.run(dir, CONTENTS.formatted("files " + replaced())).lines())
                .containsAll(newer);
    }

    static IntStream seeds() {
        return IntStream.range(0, 6);
    }

    private interface Step {
        void run() throws ActionFailure, IOException, InterruptedException;
    }

    private static void killSoon(Random random, Step step) throws InterruptedException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            step.run();
            return true;
        });
        Thread thread = new Thread(task);
        thread.start();
        try {
            task.get(200 + random.nextInt(1500), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            thread.interrupt();
        } catch (ExecutionException e) {
            throw new AssertionError("it failed without a kill", e);
        }
        thread.join();
    }

    private Path replaced() {
        return store.context().replaced().orElseThrow();
    }

    private void replace(String settings) throws IOException, InterruptedException {
        assertThat(Shell.run(dir, script(settings))).isEmpty();
    }

    private String script(String settings) throws IOException {
        Path library = Files.writeString(
                dir.resolve("replace.sh"), BundledScripts.load(Work.class, "/dev/rota/recipes/lib/replace.sh"));
        return "set +e; . %s; export ROTA_REPLACED_DIR=%s ROTA_MERGE_PROGRAM=%s; %s replace_path %s/files files"
                .formatted(library, replaced(), Shell.quote(StepContext.mergeProgram()), settings, scratch);
    }
}

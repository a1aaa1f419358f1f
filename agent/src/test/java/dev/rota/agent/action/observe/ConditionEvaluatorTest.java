package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.Signals;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConditionEvaluatorTest {
    @TempDir
    Path dir;

    private Bench bench = new Bench(Path.of("/"));

    @BeforeEach
    void open() {
        bench = new Bench(dir);
    }

    private static Work.Run shell(String script) {
        return Bench.run("sh", "-c", script);
    }

    @Test
    void commands() throws InterruptedException {
        assertThat(bench.ask(new Condition.CommandAnswers(shell("exit 0"))).holds())
                .isTrue();
        ConditionEvaluator.Answer no = bench.ask(new Condition.CommandAnswers(shell("echo because; exit 1")));
        assertThat(no.holds()).isFalse();
        assertThat(no.found()).startsWith("because (").endsWith("exited with code 1)");
        assertThat(bench.ask(new Condition.CommandAnswers(Bench.run("/no/such")))
                        .holds())
                .isFalse();
    }

    @Test
    void saysARequestOrACommandOnce() throws InterruptedException {
        Deadline deadline = Deadline.in(Duration.ofSeconds(5), Clock.systemUTC());
        assertThat(new ConditionEvaluator(bench.context)
                        .missing(List.of(new Condition.CommandAnswers(shell("echo because; exit 1"))), deadline)
                        .map(ConditionEvaluator.Answer::found))
                .contains("because ('sh -c echo because; exit 1' exited with code 1)");
    }

    @Test
    void aCommandThatHangsIsKilledAndDoesNotHold() throws IOException, InterruptedException {
        Deadline soon = Deadline.in(Duration.ofMillis(300), Clock.systemUTC());
        Condition condition = new Condition.CommandAnswers(shell("echo $$ > \"$ROOT/pid\"; sleep 300; sleep 300"));
        ConditionEvaluator.Answer answer = new ConditionEvaluator(bench.context).evaluate(condition, soon);
        assertThat(answer.holds()).isFalse();
        assertThat(answer.found()).contains("timed out after");
        long pid = Long.parseLong(Files.readString(dir.resolve("pid")).strip());
        assertThat(ProcessTable.groupRuns(pid)).isFalse();
    }

    @Test
    void whatACommandLeavesBehindDoesNotDelayTheAnswer() throws IOException, InterruptedException {
        Condition condition = new Condition.CommandAnswers(shell("sleep 300 & echo $! > \"$ROOT/pid\"; echo x"));
        assertThat(bench.ask(condition).holds()).isTrue();
        long pid = Long.parseLong(Files.readString(dir.resolve("pid")).strip());
        assertThat(ProcessTable.runs(pid)).isTrue();
        Signals.send("KILL", pid, RunAs.self());
    }

    @Test
    void filesAndLinks() throws IOException, InterruptedException {
        bench.file("there", "x");
        Files.createSymbolicLink(dir.resolve("link"), Path.of("there"));
        assertThat(bench.ask(new Condition.FileThere("${root}/there", true)).holds())
                .isTrue();
        assertThat(bench.ask(new Condition.FileThere("${root}/none", true)).found())
                .isEqualTo(dir + "/none does not exist");
        assertThat(bench.ask(new Condition.FileThere("${root}/none", false)).holds())
                .isTrue();
        assertThat(bench.ask(new Condition.LinkPoints("${root}/link", "there")).holds())
                .isTrue();
        assertThat(bench.ask(new Condition.LinkPoints("${root}/link", "other")).found())
                .isEqualTo("expected " + dir + "/link to point to other, found a link to there");
        assertThat(bench.ask(new Condition.LinkPoints("${root}/there", "there")).found())
                .isEqualTo(dir + "/there is not a symbolic link");
    }

    @Test
    void members() throws IOException, InterruptedException {
        Condition lacks = new Condition.MemberListed("m-n2", false);
        assertThat(bench.ask(lacks).holds())
                .as("what cannot be asked does not hold")
                .isFalse();
        bench.file("members", "");
        assertThat(bench.ask(lacks).holds())
                .as("an empty answer proves nothing")
                .isFalse();
        bench.file("members", "m-n1\n");
        assertThat(bench.ask(lacks).holds()).isTrue();
        assertThat(bench.ask(new Condition.MemberListed("${node.member}", true)).holds())
                .isTrue();
        assertThat(bench.ask(new Condition.MemberListed("m-n3", true)).found())
                .isEqualTo("expected member m-n3, found members m-n1");
    }

    @Test
    void versions() throws IOException, InterruptedException {
        bench.file("version", "product 1.10\n");
        assertThat(bench.ask(new Condition.VersionRuns("1.10")).holds()).isTrue();
        assertThat(bench.ask(new Condition.VersionRuns("1.10.0")).holds()).isTrue();
        assertThat(bench.ask(new Condition.VersionRuns("1.1")).found()).isEqualTo("expected version 1.1, found 1.10");
        bench.file("version", "none");
        assertThat(bench.ask(new Condition.VersionRuns("1.1")).found())
                .contains("expected the version in the query's output, found 'none'");
    }

    @Test
    void processesByCommandLine() throws ActionFailure, IOException, InterruptedException {
        String unique = "rota-test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        Condition runs = new Condition.ProcessRuns(Optional.empty(), Optional.of(unique + "$"), true);
        assertThat(bench.ask(runs).holds()).isFalse();
        Process process = new ProcessBuilder("sh", "-c", "sleep 300; :", unique).start();
        try {
            assertThat(bench.ask(runs).holds()).isTrue();
            // the wrapper of a command that has the same words is not the process that is meant
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        bench.perform(Bench.run("sh", "-c", "sleep 300 & echo $! > \"$ROOT/pid\"", unique));
        long daemon = Long.parseLong(Files.readString(dir.resolve("pid")).strip());
        try {
            assertThat(bench.ask(runs).holds())
                    .as("a wrapper around the command is not the process")
                    .isFalse();
        } finally {
            Signals.send("KILL", daemon, RunAs.self());
        }
    }

    @Test
    void space() throws InterruptedException {
        assertThat(bench.ask(new Condition.DiskFree("${root}/not/there/yet", 1)).holds())
                .isTrue();
        assertThat(bench.ask(new Condition.DiskFree("${root}", Long.MAX_VALUE)).found())
                .matches("expected .* TB free at .*, found .*B free");
    }

    @Test
    void aBackupFitsOnlyWithAllThatIsSaved() throws IOException, InterruptedException {
        bench.file("files/a/1", "x".repeat(1000));
        bench.file("files/2", "x".repeat(24));
        Condition both = new Condition.BackupFits(List.of("${root}/files", "${root}/files/"));
        assertThat(bench.ask(both).holds()).isTrue();
        assertThat(bench.ask(both).found()).matches("found .*B free");

        assertThat(new Bench(dir, Optional.empty(), Bench.nowhere(), 1L << 60).ask(both))
                .satisfies(answer -> {
                    assertThat(answer.holds()).isFalse();
                    assertThat(answer.found()).contains("needs 1 KB for the backup and");
                });
    }

    /** The archive would be refused when no node runs any more. */
    @Test
    void whatCannotBeArchivedDoesNotFit() throws IOException, InterruptedException {
        bench.file("files/apps/1", "x");
        bench.file("more/apps/1", "x");
        assertThat(bench.ask(new Condition.BackupFits(List.of("${root}/files/apps", "${root}/more/apps")))
                        .found())
                .startsWith("two paths of the archive end in apps");
        assertThat(bench.ask(new Condition.BackupFits(List.of("${root}/gone"))).found())
                .isEqualTo("cannot archive " + dir + "/gone: it does not exist");
    }

    /** Putting it back would delete it, and all other backups. */
    @Test
    void aBackupIsNotKeptInsideWhatItSavesByWayOfALink() throws IOException, InterruptedException {
        Path backups = Files.createDirectories(dir.resolve("data")).resolve("backups");
        Files.deleteIfExists(backups);
        Files.createSymbolicLink(backups, Files.createDirectories(dir.resolve("files/backups")));
        assertThat(bench.ask(new Condition.BackupFits(List.of("${root}/files"))).found())
                .contains("would be inside");
    }

    @Test
    void everyKindIsAnsweredAndExpanded() throws InterruptedException {
        List<Condition> one = List.of(
                new Condition.CommandAnswers(Bench.run("true")),
                new Condition.HttpAnswers(Bench.get("http://127.0.0.1:1/")),
                new Condition.TcpPort("127.0.0.1:1", true),
                new Condition.FileThere("/", true),
                new Condition.MemberListed("x", true),
                new Condition.ProcessRuns(Optional.empty(), Optional.of("${root}"), true),
                new Condition.LinkPoints("/", "/"),
                new Condition.VersionRuns("1"),
                new Condition.DiskFree("/", 1),
                new Condition.BackupFits(List.of("${root}")));
        assertThat(one.stream().map(Object::getClass).toList())
                .containsExactlyInAnyOrderElementsOf(
                        List.<Class<?>>copyOf(Arrays.asList(Condition.class.getPermittedSubclasses())));
        for (Condition condition : one) {
            assertThat(bench.ask(condition).found()).isNotEmpty();
        }
    }

    @Test
    void anObservationSaysWhatItKnowsAndWhatNot() throws IOException, InterruptedException {
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            bench.file("version", "1.2");
            bench.file("replicas", "a 1\nb 2\n");
            bench.file("healthy", "");
            bench.file("current/.rota-artifact", "ab".repeat(32) + "\n");
            ProductObserver.Result seen = new ProductObserver(bench.context, pool).observe(true);
            assertThat(seen.version()).isEqualTo("1.2");
            assertThat(seen.artifact()).isEqualTo("ab".repeat(32));
            assertThat(seen.unhealthy()).isEmpty();
            assertThat(seen.members()).isEmpty();
            assertThat(seen.replicas()).contains(new java.util.TreeMap<>(Map.of("a", "1", "b", "2")));
            assertThat(seen.problems()).hasSize(1);
            assertThat(seen.problems().get(0)).startsWith("members: cannot query the members: cat: ");
            assertThat(new ProductObserver(bench.context, pool).observe(false).replicas())
                    .isEmpty();
            assertThat(seen.master()).as("it was not asked").isEmpty();
            bench.file("leader", "m-n2\n");
            assertThat(new ProductObserver(bench.context, pool)
                            .observe(false, true)
                            .master())
                    .contains("m-n2");
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void aPathThatCannotBeExaminedIsNotAbsent() throws IOException, InterruptedException {
        Files.createSymbolicLink(dir.resolve("loop"), Path.of("loop"));
        bench.file("file", "");
        assertThat(bench.ask(new Condition.FileThere("${root}/loop/x", false)).holds())
                .isFalse();
        assertThat(bench.ask(new Condition.FileThere("${root}/file/x", false)).holds())
                .isTrue();
    }
}

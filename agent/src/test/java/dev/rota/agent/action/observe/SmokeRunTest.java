package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmokeRunTest {
    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final Bench bench;

    SmokeRunTest(@TempDir Path directory) {
        bench = new Bench(directory, """
                  check:
                    do:
                      - {title: licence, run: [cat, "${root}/licence"]}
                      - {title: needs a release, run: ["false"]}
                doctor: [licence]
                smoke:
                  - {title: login, file: "${root}/login"}
                  - {title: elsewhere, when: {node.name: n2}, run: ["false"]}
                  - run: [sh, -c, 'echo "failed: rooms: gone"; echo "failed: rosters: empty"; exit 1']
                """);
    }

    @AfterEach
    void close() {
        pool.shutdownNow();
    }

    @Test
    void namesEachFailureOfTheTestsThatApply() throws IOException, InterruptedException {
        assertThat(SmokeRun.of(bench.context, pool, true).failures())
                .containsKey("login")
                .containsEntry("test 3/rooms", "gone");
        bench.file("login", "");

        SmokeRun run = SmokeRun.of(bench.context, pool, true);

        assertThat(run.tests()).startsWith("login", "test 3");
        assertThat(run.failures()).containsOnlyKeys("test 3/rooms", "test 3/rosters");
    }

    @Test
    void theDoctorRunsOnlyTheListedChecks() throws IOException, InterruptedException {
        assertThat(checks(bench.context, 60)).singleElement().asString().startsWith("'licence': ");
        bench.file("licence", "");
        assertThat(checks(bench.context, 60)).isEmpty();
    }

    /** On a busy host, a check takes longer than the 10 s that other queries have. */
    @Tag("core")
    @Test
    void aSlowCheckStillPasses(@TempDir Path directory) throws InterruptedException {
        assertThat(checks(slow(directory), 60)).isEmpty();
    }

    @Test
    void aCheckThatMissesTheDeadlineDoesNotPass(@TempDir Path directory) throws InterruptedException {
        assertThat(checks(slow(directory), 1)).singleElement().asString().contains("'slow': ", "timed out");
    }

    private List<String> checks(StepContext context, int seconds) throws InterruptedException {
        return EarlyChecks.failures(context, pool, Deadline.in(Duration.ofSeconds(seconds), context.clock()));
    }

    private static StepContext slow(Path directory) {
        return new Bench(directory, """
                  check:
                    do:
                      - {title: slow, run: [sleep, "12"]}
                doctor: [slow]
                """).context;
    }

    @Test
    void aUnitCountsIfItRanBeforeATurn() throws IOException, InterruptedException {
        Path systemctl = bench.file("systemctl", "#!/bin/sh\nexec cat \"${0%/*}/${6#*=}\"\n");
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
        Files.createDirectories(bench.context.places().data());
        SystemdUnits units = new SystemdUnits(bench.context.places(), systemctl.toString());
        bench.file("running", "web.service loaded\nssh.service loaded\n");
        bench.file("failed,auto-restart", "old.service loaded\n");
        units.remember("r1");
        bench.file("running", "ssh.service loaded\n");
        units.remember("r1");
        Path failed = bench.file("failed,auto-restart", "old.service loaded\nweb.service loaded\n");

        assertThat(units.failed()).containsExactly("web.service");
        units.remember("r2");
        assertThat(units.failed()).containsExactly("web.service");

        Files.delete(failed);
        assertThatThrownBy(units::failed).hasMessageContaining("systemctl list-units failed");
    }
}

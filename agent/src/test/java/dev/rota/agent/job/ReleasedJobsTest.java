package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.internal.ProcessTable;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** This agent takes over the data directory of a released one. The README beside the recordings describes their steps. */
@ParameterizedClass
@MethodSource("releases")
class ReleasedJobsTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/released");

    private final Scene scene;
    private final JobManager jobs;
    private final boolean tokens;

    ReleasedJobsTest(String release, @TempDir Path root) throws IOException {
        tokens = !release.equals("d9bb2f7");
        Instant killed = Instant.parse(
                Files.readString(RECORDINGS.resolve(release + ".time")).strip());
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(RECORDINGS.resolve(release + ".zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(root.resolve(entry.getName()));
                } else if (entry.getName().endsWith("/clock")) {
                    // The recording's boot may be the current one, whose uptime has long passed the deadline.
                    String clock = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
                    Files.writeString(
                            root.resolve(entry.getName()), clock.replace(ProcessTable.bootId(), "an-earlier-boot"));
                } else {
                    Files.copy(zip, root.resolve(entry.getName()));
                }
            }
        }
        scene = JobRecorder.scene(root);
        // The unfinished step keeps its deadline.
        scene.clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), killed));
        Files.createFile(root.resolve("ready"));
        jobs = scene.jobs();
        jobs.resume();
        await().until(() -> !scene.results.isEmpty());
    }

    static List<String> releases() throws IOException {
        return Files.readAllLines(Path.of("../deploy/lib/releases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void theUnfinishedStepContinuesAndBothOpenResultsAreReported() throws IOException {
        assertThat(jobs.unacknowledged())
                .map(result -> result.getId().getPhase() + " " + result.getOutcome())
                .containsExactlyInAnyOrder("stop STEP_OUTCOME_DONE", "start STEP_OUTCOME_DONE");
        assertThat(scene.lines("runs")).containsExactly("check", "stop", "start", "ready");
    }

    @Test
    void aFinishedStepIsNotRunAgain() throws IOException {
        assertThat(answer(order("stop")).getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        StepResult acknowledged = answer(order("check"));

        // Without a token, a request for an acknowledged step cannot be a resend.
        assertThat(acknowledged.getCode()).isEqualTo(tokens ? "EXIT_STATUS" : "STEP_CONFLICT");
        assertThat(scene.lines("runs")).containsOnlyOnce("check", "stop");
    }

    @Test
    void theTermAndTheRolloutNumberAreKept() {
        assertThat(jobs.history().getHighestRollout()).isEqualTo(7);
        assertThat(answer(order("stage").setTerm(2)).getCode()).isEqualTo("STALE_TERM");
    }

    @Test
    void theBackupIsListedAndPassesTheCheckBeforeARestore() throws IOException, ActionFailure, InterruptedException {
        Backup backup = jobs.backups().list(1).getBackups(0);
        RunStep check = order("check")
                .setBackupHop(backup.getHop())
                .setBackupSha256(backup.getSha256())
                .build();

        assertThat(backup.getRollout()).isEqualTo("chat-7");
        assertThat(backup.getVersion()).isEqualTo("1.0");
        assertThat(jobs.backups().verified(check, new Progress(scene.clock, sample -> {})))
                .containsEntry("backup.files", "3");
    }

    private RunStep.Builder order(String phase) {
        RunStep.Builder order = JobRecorder.order(scene, phase);
        return tokens ? order : order.clearToken();
    }

    private StepResult answer(RunStep.Builder order) {
        int before = scene.results.size();
        jobs.run(order.build());
        await().until(() -> scene.results.size() > before);
        return scene.results.get(before);
    }
}

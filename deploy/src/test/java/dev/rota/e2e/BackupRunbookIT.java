package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.Processes;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows how-to/restore-a-coordinator.md with a backup from the middle of a rollout. */
@Tag("engine")
class BackupRunbookIT {
    @TempDir
    private Path directory;

    @Test
    void aRolloutThatEndedAfterTheBackupRepeatsNoStep() throws IOException, InterruptedException, Unavailable {
        Points points = SampleScene.points(directory);
        try (SampleScene scene = new SampleScene(directory, Optional.of(points.recipes()), 2, Map.of())) {
            Installation rota = scene.rota();
            Runbook runbook = new Runbook("restore-a-coordinator.md", rota, directory);
            runbook.on("demo");
            runbook.set("/var/backups/rota", directory.resolve("backups"));
            runbook.set("CLUSTER", scene.cluster());
            runbook.set("OPERATOR", "demo");
            runbook.set("ROLLOUT", "shop-1");
            points.set("backup", "n1", Points.BEGIN);
            scene.begin(scene.plan("1.1"));
            points.awaitReached("backup", "n1", Points.BEGIN);

            runbook.run("mkdir");
            Path backup = Path.of(runbook.run("rota-coordinator backup").split(": verified", -1)[0]);
            points.release("backup", "n1", Points.BEGIN);
            runbook.set("BACKUP", backup);
            assertThat(runbook.run("rota-coordinator verify-backup")).contains("active: 1");
            scene.awaitSucceeded();
            Path eve = directory.resolve("eve");
            runbook.shell("rota-coordinator issue operator eve --role admin --data " + rota.data() + " --out " + eve
                            + " && rota identities revoke eve --reason left")
                    .orThrow("revoke");
            runbook.shell("rota identities revoke retired --kind agent --reason sold")
                    .orThrow("revoke");
            await().atMost(Scene.LONG)
                    .until(() -> !runbook.shell("find " + directory + " -name revocations -exec grep -l retired {} +")
                            .output()
                            .isBlank());
            // The agents see a term that the backup does not have.
            rota.killCoordinator();
            runbook.shell("rota-coordinator raise-term --config " + runbook.config("demo") + " 5000")
                    .orThrow("raise-term");
            rota.startCoordinator();
            rota.awaitServing();
            List<String> steps = points.runs("shop-1");

            runbook.systemctl("stop");
            rota.killCoordinator();
            runbook.run("mv");
            Files.delete(runbook.config("demo"));
            Files.move(points.recipes(), directory.resolve("lost-recipes"));
            refuseBrokenCopies(runbook, backup);
            assertThat(rota.data()).doesNotExist();
            runbook.set("BACKUP", backup);
            assertThat(runbook.run("rota-coordinator restore")).contains("rollout shop-1", "revocations");
            runbook.run("rota-coordinator check");
            runbook.systemctl("enable --now");
            rota.startCoordinator();
            rota.awaitServing();

            assertThat(runbook.shell("rota hold --release --identity " + eve)
                            .output()
                            .replaceAll("\\s+", " "))
                    .contains("was revoked", "by rota-coordinator restore");
            runbook.shell("eval \"$(rota tokens create --operator eve --role viewer) --replace --identity " + eve
                            + "\" && rota identities list --identity " + eve)
                    .orThrow("admit again");
            assertThat(runbook.shell("rota identities list").output()).containsPattern("retired .*revoked");
            assertThat(runbook.run("rota status")).contains("restored from a backup");
            await().atMost(Scene.LONG).until(() -> state(rota).matches("held|paused"));
            assertThat(runbook.run("rota why").replaceAll("\\s+", " ")).contains("which is not in the journal");
            runbook.run("rota rollouts abort");
            // Drift is reported once a second observation confirms it.
            await().atMost(Scene.LONG).until(() -> rota.rota("doctor").output().contains("DRIFT"));
            assertThat(runbook.attempt("rota doctor").output()).contains("1.1");
            runbook.run("rota nodes accept");
            runbook.run("rota hold --release");
            runbook.assertFinished();
            assertThat(state(rota)).isEqualTo("aborted");
            assertThat(points.runs("shop-1")).isEqualTo(steps);

            // The agents fetch this release from the restored artifacts.
            scene.apply(scene.plan("1.2"), Scene.DONE);
            scene.assertRuns("1.2");
        }
    }

    private void refuseBrokenCopies(Runbook runbook, Path backup) throws IOException, InterruptedException {
        byte[] damaged = Files.readAllBytes(backup);
        byte[] truncated = Arrays.copyOf(damaged, damaged.length / 2);
        damaged[damaged.length / 2] ^= 1;
        for (Map.Entry<String, byte[]> copy :
                Map.of("is damaged", damaged, "is truncated", truncated).entrySet()) {
            runbook.set("BACKUP", Files.write(directory.resolve("broken.tar"), copy.getValue()));
            Processes.Outcome outcome = runbook.attempt("rota-coordinator restore");
            assertThat(outcome.exit()).isEqualTo(1);
            assertThat(outcome.output()).contains(copy.getKey());
            runbook.repeat(1);
        }
    }

    private static String state(Installation rota) throws IOException, InterruptedException {
        return Json.text(rota.rollout(), "state");
    }
}

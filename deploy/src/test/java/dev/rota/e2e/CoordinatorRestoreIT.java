package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The restore procedure of the manual, with real processes. */
@Tag("engine")
class CoordinatorRestoreIT {
    @Test
    void aRestartThatIsRepeatedAfterARestoreRestartsEveryNodeAgain(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (SampleScene scene = new SampleScene(directory, Optional.empty(), 2, Map.of())) {
            Installation rota = scene.rota();
            Path backup = directory.resolve("coordinator-backup");
            rota.killCoordinator();
            run("cp", "-a", rota.data().toString(), backup.toString());
            // Stands for many restarts of the coordinator since the backup.
            raiseTerm(rota, "50");
            restartNodes(scene, 1);

            rota.killCoordinator();
            Files.move(rota.data(), directory.resolve("coordinator-lost"));
            Files.move(backup, rota.data());
            rota.startCoordinator();
            String term = await("the log says how to finish the restore")
                    .atMost(Scene.LONG)
                    .until(() -> advisedTerm(rota), Optional::isPresent)
                    .orElseThrow();
            rota.killCoordinator();
            raiseTerm(rota, term);
            // A refused agent would pause for 30 s.
            for (String node : scene.product().nodes()) {
                rota.killAgent(node);
                rota.startAgent(node);
            }
            restartNodes(scene, 2);
        }
    }

    private static void restartNodes(SampleScene scene, int expectedNumber) throws IOException, InterruptedException {
        Installation rota = scene.rota();
        rota.startCoordinator();
        rota.awaitServing();
        Map<String, Integer> before = scene.counted();
        rota.rota("restart", scene.cluster(), "--stable", "0s", "--gate-every", "200ms", "--apply")
                .orThrow("rota restart");
        String id = Json.text(scene.awaitSucceeded(), "id");
        for (String node : scene.product().nodes()) {
            assertThat(before).containsEntry(node + " start", scene.product().counted(node, "start") - 1);
        }
        assertThat(id).isEqualTo(scene.cluster() + "-" + expectedNumber);
    }

    private static Optional<String> advisedTerm(Installation rota) throws IOException {
        String log = Files.readString(rota.coordinators().log("demo"));
        return Pattern.compile("raise-term --config FILE (\\d+)'")
                .matcher(log)
                .results()
                .map(m -> m.group(1))
                .findFirst();
    }

    private static void raiseTerm(Installation rota, String term) throws IOException, InterruptedException {
        run(
                rota.program("rota-coordinator"),
                "raise-term",
                "--config",
                rota.data().resolveSibling("coordinator.yaml").toString(),
                term);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}

package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that join each other come back from an aborted full stop, on the release that was installed before Rota. */
@Tag("engine")
class AbortedFullStopIT {
    @Test
    void aRollbackEndsTheOutage(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        try (SampleScene scene = new SampleScene(
                directory, Optional.of(SampleScene.points(directory).recipes()))) {
            for (String node : scene.product().nodes()) {
                installWithoutRota(scene.product().home(node));
                scene.product().fault(node, "hang-start", true);
            }
            scene.rota()
                    .rota("nodes", "accept", scene.cluster(), "--reason", "moved")
                    .orThrow("rota nodes accept");
            assertThat(scene.product().put("kept", "before the upgrade")).isTrue();
            scene.apply(scene.plan("1.1", "--mode", "full-stop"), Scene.HELD);
            scene.rota().rota("rollouts", "abort", scene.cluster()).orThrow("rota rollouts abort");
            await().atMost(Scene.LONG)
                    .until(() -> Json.text(scene.rota().rollout(), "state").equals("aborted"));
            for (String node : scene.product().nodes()) {
                scene.product().fault(node, "hang-start", false);
            }

            Outcome plan = scene.rota()
                    .rota(
                            "plan",
                            scene.cluster(),
                            "--rollback-of",
                            scene.cluster(),
                            "--accept-loss",
                            "--stable",
                            "0s",
                            "--gate-every",
                            "200ms",
                            "--output",
                            "json");
            assertThat(plan.exit()).as(plan.output()).isZero();
            scene.apply(Json.text(Json.parse(plan.output()), "id"), Scene.DONE);

            assertThat(scene.product().get("kept")).contains("before the upgrade");
            for (String node : scene.product().nodes()) {
                assertThat(scene.product().home(node).resolve("current").toRealPath())
                        .hasFileName("vendor");
            }
            Outcome doctor = scene.rota().rota("doctor", scene.cluster());
            assertThat(doctor.exit()).as(doctor.output()).isZero();
        }
    }

    private static void installWithoutRota(Path home) throws IOException {
        Path current = home.resolve("current");
        Path vendor = Files.move(current.toRealPath(), home.resolve("vendor"));
        Files.deleteIfExists(vendor.resolve(".rota-artifact"));
        Files.delete(current);
        Files.createSymbolicLink(current, vendor);
    }
}

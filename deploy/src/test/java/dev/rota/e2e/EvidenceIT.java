package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Json;
import dev.rota.demo.RecipeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases of the sample that start and are healthy, but fail their users or rewrite their data. */
@Tag("soak")
class EvidenceIT {
    @Test
    void rehearsalsAndSmokeTestsFindWhatHealthChecksMiss(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path recipes = Files.createDirectory(directory.resolve("recipes"));
        Files.writeString(
                recipes.resolve("sample.yaml"), RecipeSource.read(Scene.repository(), "sample") + "downgrade: true\n");
        try (SampleScene scene = new SampleScene(directory, Optional.of(recipes))) {
            assertThat(scene.product().put("key", "value")).isTrue();
            Path faults = scene.product().home("n1").resolve("fault");
            assertThat(shown(scene)).contains("soft mode is unproven");

            Path rewrite = Files.writeString(faults.resolve("rewrite"), "1.1");
            assertThat(RehearsalReports.stale(scene.rota(), scene.plan("1.1")))
                    .contains("needs the backup: rows were rewritten");
            assertThat(shown(scene)).doesNotContain("without a restore");
            Files.delete(rewrite);

            assertThat(RehearsalReports.passed(scene.rota(), scene.plan("1.1")))
                    .contains("nodes work together", "no row was rewritten");
            assertThat(shown(scene)).contains("soft mode is rehearsed", "keeps the data that a rehearsal");

            Files.writeString(faults.resolve("unreadable"), "1.1");
            scene.apply(scene.plan("1.1"), Scene.HELD);
            assertThat(Json.text(scene.hold(), "code")).isEqualTo("SMOKE_FAILED");
            assertThat(scene.product().counted("n2", "leave")).isZero();
            scene.rota("rollouts", "abort", scene.cluster()).orThrow("rota rollouts abort");
            scene.expect(Scene.ENDED_BADLY, scene.rota("rollouts", "watch", scene.cluster()));
            assertThat(scene.rota("doctor").output()).contains("SMOKE_FAILED");

            String rollback = scene.planned(
                    "plan", scene.cluster(), "--rollback-of", Json.text(scene.rollout(), "id"), "--mode", "full-stop");
            assertThat(scene.rota().query("plan", "show", rollback).toString()).contains("try the rollback on n1");
            Files.writeString(faults.resolve("unreadable"), "1.0");
            scene.apply(rollback, Scene.HELD);
            assertThat(scene.product().counted("n2", "stop")).isZero();
            Files.delete(faults.resolve("unreadable"));
            scene.rota("rollouts", "skip", scene.cluster()).orThrow("rota rollouts skip");
            assertThat(scene.expect(Scene.DONE, scene.rota("rollouts", "watch", scene.cluster()))
                            .output())
                    .contains("Failed smoke tests");
            scene.assertRuns("1.0");
            assertThat(scene.product().get("key")).contains("value");
            assertThat(scene.rota("doctor").output()).contains("No problems found");
        }
    }

    private static String shown(SampleScene scene) throws IOException, InterruptedException {
        return scene.rota("plan", scene.cluster(), "--to", "1.1")
                .orThrow("rota plan")
                .replaceAll("\\s+", " ");
    }
}

package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.RecipeSource;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One upgrade with a stopped node, a bug in the recipe and a deferred finalize phase. */
@Tag("engine")
class ImperfectClusterIT {
    private static final String CHECK = "      - title: the new release answers\n";

    @Test
    void theUpgradeEndsWithACorrectedRecipeAndIsFinalizedOnce(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        Path finalized = directory.resolve("finalized");
        Path recipes = Files.createDirectory(directory.resolve("own-recipes"));
        String fixed = RecipeSource.read(Path.of(System.getProperty("rota.repository")), "sample")
                .replace("\n  cleanup:\n", """

                  finalize:
                    do: [{run: [sh, -c, 'echo "$1 $2" >>"$0"', "%s", "${release.previous}", "${release.version}"]}]
                  cleanup:
                """.formatted(finalized));
        Files.writeString(
                recipes.resolve("sample.yaml"), fixed.replace(CHECK, "      - run: [test, a, =, b]\n" + CHECK));
        try (SampleScene scene = new SampleScene(directory, Optional.of(recipes))) {
            String cluster = scene.cluster();
            assertThat(scene.product().put("kept", "before the upgrade")).isTrue();
            scene.product().kill("n3");
            // Until its peers notice, its status is unknown, and a plan would check it like a running node.
            Awaitility.await("n3 is proven to be stopped")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> rota(scene, Scene.DONE, "nodes", cluster, "--output", "json")
                            .contains("\"stopped\""));

            scene.apply(scene.plan("1.1", "--defer-finalize"), Scene.HELD);
            assertThat(Json.text(scene.hold(), "node")).isEqualTo("n3");
            Files.writeString(recipes.resolve("sample.yaml"), fixed);
            restartRota(scene);

            assertThat(scene.why()).contains("adopt-recipe").doesNotContain("rollouts retry");
            rota(scene, Scene.REFUSED, "rollouts", "retry", cluster);
            rota(scene, Scene.DONE, "rollouts", "adopt-recipe", cluster, "--reason", "wrong test in verify");
            String upgrade = Json.text(scene.awaitSucceeded(), "id");
            assertThat(rota(scene, Scene.DONE, "rollouts", "show", upgrade)).contains("wrong test in verify");
            scene.assertRuns("1.1");
            assertThat(scene.product().get("kept")).contains("before the upgrade");
            assertThat(finalized).doesNotExist();

            rota(scene, Scene.DONE, "rollouts", "finalize", upgrade, "--yes");
            assertThat(rota(scene, Scene.REFUSED, "rollouts", "finalize", upgrade, "--yes"))
                    .contains("already finalized");
            assertThat(rota(scene, Scene.DONE, "rollouts", "finalize", cluster, "--yes", "--if-needed"))
                    .contains("Nothing to do");
            assertThat(finalized).hasContent("1.0 1.1");
            assertThat(rota(scene, Scene.REFUSED, "plan", cluster, "--rollback-of", upgrade))
                    .contains("finaliz");
        }
    }

    private static void restartRota(SampleScene scene) throws IOException, InterruptedException {
        for (String node : scene.product().nodes()) {
            scene.rota().stopAgent(node);
        }
        scene.rota().killCoordinator();
        scene.rota().startCoordinator();
        for (String node : scene.product().nodes()) {
            scene.rota().startAgent(node);
        }
        await().atMost(Scene.LONG).until(() -> {
            Outcome nodes = scene.rota().rota("nodes", scene.cluster(), "--output", "json");
            return nodes.exit() == Scene.DONE
                    && Json.list(Json.parse(nodes.output()), "nodes").asList().stream()
                            .allMatch(node ->
                                    node.getAsJsonObject().get("connected").getAsBoolean());
        });
    }

    private static String rota(SampleScene scene, int exit, String... words) throws IOException, InterruptedException {
        Outcome outcome = scene.rota().rota(words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output();
    }
}

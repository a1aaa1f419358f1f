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
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reloads real coordinators and agents by signal in the middle of an upgrade, then changes nodes with the CLI. */
@Tag("engine")
class SighupIT {
    private static final String CHECK = "      - title: the new release answers\n";

    @TempDir
    Path directory;

    @Test
    void aRolloutSurvivesReloadsAndAdoptsTheCorrectedRecipe() throws IOException, InterruptedException, Unavailable {
        Path gate = directory.resolve("gate");
        Path recipes = Files.createDirectory(directory.resolve("own-recipes"));
        Path recipe = recipes.resolve("sample.yaml");
        String fixed = RecipeSource.read(Path.of(System.getProperty("rota.repository")), "sample");
        String bug = """
                      - run: [sh, -c, 'echo "$1" >>"$0.runs"; until [ -e "$0" ]; do sleep 0.1; done; false', "%s", "${node.name}"]
                """.formatted(gate);
        Files.writeString(
                recipe,
                fixed.replace(CHECK, bug + CHECK).replace("  verify:\n    within: 30s", "  verify:\n    within: 5m"));
        try (SampleScene scene = new SampleScene(directory, Optional.of(recipes))) {
            String cluster = scene.cluster();
            Path coordinatorLog = scene.rota().coordinators().log("demo");
            scene.begin(scene.plan("1.1"));
            Path runs = directory.resolve("gate.runs");
            awaitText(runs, "\n");
            String busy = Files.readString(runs).strip();

            Files.writeString(recipe, "format: [");
            reload("demo", "n1", "n2", "n3");
            awaitText(coordinatorLog, "was not reloaded");
            for (String node : scene.product().nodes()) {
                awaitText(scene.rota().agentLog(node), "was not reloaded");
            }
            assertThat(scene.rota().rota("doctor").output()).contains("CONFIGURATION");

            Files.writeString(recipe, fixed);
            reload("demo", "n1", "n2", "n3");
            awaitText(coordinatorLog, "clusters: 1, nodes: 3");
            awaitText(scene.rota().agentLog(busy), "when no step is running");
            assertThat(scene.rota().agentLog(busy)).content().doesNotContain("reloaded the configuration");
            assertThat(rota(scene, Scene.REFUSED, "nodes", "remove", "n3")).contains("CLUSTER_BUSY");

            Files.createFile(gate);
            await().atMost(Scene.LONG).until(() -> scene.why().contains("adopt-recipe"));
            rota(scene, Scene.DONE, "rollouts", "retry", cluster);
            awaitText(runs, busy + "\n" + busy);
            await().atMost(Scene.LONG).until(() -> scene.why().contains("rollouts adopt-recipe"));
            rota(scene, Scene.DONE, "rollouts", "adopt-recipe", cluster, "--reason", "corrected");
            scene.awaitSucceeded();
            scene.assertRuns("1.1");

            assertThat(rota(scene, Scene.DONE, "nodes", "remove", "n3")).contains("has 2 nodes: n1, n2");
            awaitText(scene.rota().agentLog("n3"), "was removed from the inventory");
            assertThat(rota(scene, Scene.DONE, "nodes", "add", cluster, "n3", "--zone", "b"))
                    .contains("has 3 nodes: n1, n2, n3");
            reload("n3");
            scene.rota().awaitServing();
            assertThat(Json.text(scene.rota().nodes().get(2), "zone")).isEqualTo("b");
            rota(scene, Scene.DONE, "nodes", "add", cluster, "n3", "--zone", "");
            assertThat(Json.text(scene.rota().nodes().get(2), "zone")).isEmpty();
            assertThat(rota(scene, Scene.DONE, "nodes", "replace", "n3", "n4")).contains("n1, n2, n4");
        }
    }

    /** Signals the processes that this test started with these configuration files. */
    private void reload(String... names) throws IOException, InterruptedException {
        for (String name : names) {
            String file = (name.equals("demo") ? "coordinator" : name) + ".yaml";
            ProcessHandle process = ProcessHandle.current()
                    .children()
                    .filter(child -> arguments(child)
                            .contains(directory.resolve("rota").resolve(file).toString()))
                    .findFirst()
                    .orElseThrow();
            String signal = ignoresHangups(process) ? "USR1" : "HUP";
            Process kill = new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + process.pid()).start();
            assertThat(kill.waitFor()).isZero();
        }
    }

    /** {@link ProcessHandle#info} reads only 4096 bytes, and the coordinator's command line is longer. */
    private static List<String> arguments(ProcessHandle process) {
        try {
            return List.of(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .split("\0", -1));
        } catch (IOException ended) {
            return List.of();
        }
    }

    /** True if the build runs under nohup. */
    private static boolean ignoresHangups(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .anyMatch(line -> line.matches("SigIgn:.*[13579bdf]"));
    }

    private static void awaitText(Path file, String text) {
        await(text + " in " + file)
                .atMost(Scene.LONG)
                .until(() -> Files.exists(file) && Files.readString(file).contains(text));
    }

    private static String rota(SampleScene scene, int exit, String... words) throws IOException, InterruptedException {
        Outcome outcome = scene.rota().rota(words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output();
    }
}

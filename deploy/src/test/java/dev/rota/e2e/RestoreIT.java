package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups are put back: of one node under the release that runs, and of a cluster whose new release does not start. */
@Tag("engine")
class RestoreIT {
    @Test
    void theDataOfABackupIsRestoredAndWhatWasThereCanBeRestoredAgain(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (SampleScene scene = new SampleScene(directory, Optional.empty())) {
            put(scene, "kept", "before the upgrade");
            String before = digest(scene);
            scene.apply(scene.plan("1.1"), Scene.DONE);

            Outcome other = scene.rota().rota("nodes", "restore", "n2", "--accept-loss");
            assertThat(other.exit()).isEqualTo(Scene.REFUSED);
            assertThat(other.output()).contains("NO_BACKUP", "shop-1.1 (1.0,");
            Outcome older = scene.rota().rota("nodes", "restore", "n2", "--backup", "shop-1.1", "--accept-loss");
            assertThat(older.output()).contains("BACKUP_OF_OTHER_RELEASE", "rota rollback shop");

            scene.apply(made(scene, "plan", "shop", "--rollback-of", "shop-1"), Scene.DONE);
            put(scene, "late", "written after the backup");
            String after = digest(scene);
            Outcome silent = scene.rota().rota("nodes", "restore", "n2");
            assertThat(silent.exit()).isEqualTo(Scene.REFUSED);
            assertThat(silent.output()).contains("DATA_LOST", "shop-1.1 of n2", "--accept-loss");
            Outcome dry = scene.rota().rota("nodes", "restore", "n2", "--dry-run");
            assertThat(dry.output())
                    .contains(
                            "restore of backup shop-1.1 of n2",
                            "the version stays 1.0",
                            "all nodes are restored from the backup of n2");

            scene.apply(made(scene, "nodes", "restore", "n2", "--accept-loss"), Scene.DONE);
            scene.assertRuns("1.0");
            assertThat(digest(scene)).isEqualTo(before).isNotEqualTo(after);
            assertThat(Json.text(scene.rota().rollout(), "operation")).isEqualTo("restore");
            assertThat(Json.text(scene.rota().rollout(), "restores")).isEqualTo("shop-1.1 of n2");

            scene.apply(made(scene, "nodes", "restore", "n2", "--backup", "shop-3.1", "--accept-loss"), Scene.DONE);
            assertThat(digest(scene)).isEqualTo(after);
            assertThat(scene.product().get("late")).contains("written after the backup");
        }
    }

    @Test
    void aFullStopThatDoesNotComeUpIsRolledBackWithAllNodesStopped(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (SampleScene scene = new SampleScene(directory.resolve("scene"), Optional.of(withoutJoin(directory)))) {
            put(scene, "kept", "before the upgrade");
            String before = digest(scene);
            for (String node : scene.product().nodes()) {
                scene.product().injectFault("start", node, "1.1");
            }
            scene.apply(scene.plan("1.1", "--mode", "full-stop"), Scene.HELD);
            assertThat(Json.text(scene.hold(), "phase")).isEqualTo("start");
            scene.rota().rota("rollouts", "abort", "shop").orThrow("rota rollouts abort");

            Outcome dry = scene.rota().rota("plan", "shop", "--rollback-of", "shop-1", "--dry-run");
            assertThat(dry.output()).contains("full-stop").containsIgnoringWhitespaces("kept for at least 14 days");
            scene.apply(made(scene, "plan", "shop", "--rollback-of", "shop-1", "--accept-loss"), Scene.DONE);
            scene.assertRunsBut("1.0", "expected members");
            assertThat(digest(scene)).isEqualTo(before);
            assertThat(scene.product().get("kept")).contains("before the upgrade");
            assertThat(replaced(scene.rota().rollout()))
                    .hasSameSizeAs(scene.product().nodes());
        }
    }

    @Test
    void theReplacedDataIsListedAndADeletedBackupIsRefused(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (SampleScene scene = new SampleScene(directory.resolve("scene"), Optional.of(withoutJoin(directory)))) {
            scene.apply(scene.plan("1.1", "--mode", "full-stop"), Scene.DONE);
            Path archive = Path.of(
                    Json.text(Json.list(backups(scene), "backups").get(0).getAsJsonObject(), "path"));
            String[] rollback = {"plan", "shop", "--rollback-of", "shop-1", "--accept-loss"};

            Path elsewhere = Files.move(archive, directory.resolve("copy"));
            Outcome refused = scene.rota().rota(rollback);
            assertThat(refused.exit()).isEqualTo(Scene.REFUSED);
            assertThat(refused.output()).contains("NO_BACKUP", "shop-1.1");

            Files.move(elsewhere, archive);
            scene.apply(made(scene, rollback), Scene.DONE);

            List<String> kept = replaced(scene.rota().rollout());
            assertThat(kept).hasSameSizeAs(scene.product().nodes()).allMatch(path -> Files.exists(Path.of(path)));
            assertThat(replaced(backups(scene))).containsExactlyInAnyOrderElementsOf(kept);
            assertThat(scene.rota().rota("nodes", "backups").output()).contains(kept);
            assertThat(scene.rota().rota("rollouts", "show", "shop").output()).contains(kept);
        }
    }

    private static JsonObject backups(SampleScene scene) throws IOException, InterruptedException {
        return Json.parse(
                scene.rota().rota("nodes", "backups", "--output", "json").output());
    }

    private static List<String> replaced(JsonObject answer) {
        List<String> paths = new ArrayList<>();
        Json.list(answer, "replaced").forEach(data -> paths.add(Json.text(data.getAsJsonObject(), "path")));
        return paths;
    }

    /** Nodes that do not list each other have nothing to join; each has all the data, as far as anybody can see. */
    private static Path withoutJoin(Path directory) throws IOException {
        Path builtIn = Path.of(System.getProperty("rota.repository"))
                .resolve("proto/src/main/resources/dev/rota/recipes/sample.yaml");
        String recipe = Files.readString(builtIn)
                .replaceAll("\nmembers:.*", "\nclustered: false")
                .replaceAll("(?s)\n  leave:.*?(?=\n  stop:)", "")
                .replaceAll("(?s)\n  join:.*?(?=\n  verify:)", "");
        Path recipes = Files.createDirectories(directory.resolve("recipes"));
        Files.writeString(recipes.resolve("sample.yaml"), recipe);
        return recipes;
    }

    private static String made(SampleScene scene, String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--stable", "0s", "--gate-every", "200ms", "--output", "json"));
        Outcome plan = scene.rota().rota(all.toArray(String[]::new));
        assertThat(plan.exit()).as(plan.output()).isEqualTo(Scene.DONE);
        return Json.text(Json.parse(plan.output()), "id");
    }

    private static void put(SampleScene scene, String key, String value) throws InterruptedException {
        assertThat(scene.product().put(key, value)).isTrue();
    }

    private static String digest(SampleScene scene) throws InterruptedException {
        TreeSet<String> digests = new TreeSet<>(scene.product().digests().values());
        assertThat(digests).hasSize(1);
        return digests.first();
    }
}

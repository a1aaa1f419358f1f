package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.browser.Browser;
import dev.rota.browser.Chromium;
import dev.rota.demo.Json;
import dev.rota.demo.RecipeSource;
import dev.rota.demo.SampleModules;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each operation succeeds and fails on one cluster, and the console and the command line describe it in its own words. */
@SuppressWarnings("NullAway.Init") // set by the test, which may be skipped before
@Tag("engine")
class ConsoleOperationsIT {
    private static final String VERIFY = "      - title: the new release answers\n";
    private static final String FAILING_STEP = """
                  - title: pass unless the test forbids it
                    run: [test, "!", -e, "${root}/fault/verify"]
            """;
    private static final String CONFIGURATION = """

            configuration:
              files: ["${root}/node.properties"]
            """;

    private Scene<SampleProduct> scene;
    private Browser browser;

    @Test
    void eachOperationIsDescribedInItsOwnWords(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        Chromium chromium = chromium();
        try (Scene<SampleProduct> cluster =
                        new Scene<>(directory, SampleProduct::new, 3, Optional.of(recipes(directory)), 1);
                Browser started = chromium.start(directory.resolve("browser"))) {
            scene = cluster;
            browser = started;
            scene.rota().coordinators().serveConsoles();
            scene.startWithReleases();
            browser.signIn(TranscriptsIT.find("(?m)^(https://\\S+)", run("console")));

            backUp();
            drill();
            restore();
            restart();
            reconfigure();
            upgradeAndRollBack();
            reload();
            outdateAPlan();
            listTheHistory();
        }
    }

    @Test
    void aRollbackOfSeveralRolloutsContinuesAfterThePageIsLeft(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        Chromium chromium = chromium();
        try (Scene<SampleProduct> cluster =
                        new Scene<>(directory, SampleProduct::new, 3, Optional.of(recipes(directory)), 1);
                Browser started = chromium.start(directory.resolve("browser"))) {
            scene = cluster;
            browser = started;
            scene.rota().coordinators().serveConsoles();
            scene.startWithReleases();
            browser.signIn(TranscriptsIT.find("(?m)^(https://\\S+)", run("console")));
            // One rollout upgrades n1, and another the others.
            apply(scene.plan("1.1", "--nodes", "n1"), "succeeded");
            apply(scene.plan("1.1"), "succeeded");

            open("/clusters/shop/recover");
            browser.follow("#do-downgrade");
            browser.follow("#confirm");
            String remedy = browser.url();
            open("/");
            browser.until(
                    "the second rollback has begun",
                    () -> Json.text(scene.rollout(), "id").equals("shop-4"));
            browser.open(remedy);
            browser.awaitText("#remedy #state", "succeeded");
            assertThat(browser.count("#remedy tbody tr")).isGreaterThan(1);
            scene.assertRuns("1.0");
        }
    }

    private void backUp() throws IOException, InterruptedException {
        open("/clusters/shop");
        browser.follow("#do-backup");
        applyShownPlan("succeeded");
        assertThat(browser.text("#progress")).containsPattern("Nodes done\\s+3 of 3");
        assertThat(browser.texts("#facts tbody tr")).hasSize(3).allMatch(row -> row.contains("shop-1.1"));

        scene.product().fault("n2", "backup", true);
        runAndShow(Scene.ENDED_BADLY, "failed", "backup", "shop");
        scene.product().fault("n2", "backup", false);
        assertThat(browser.text("[data-node=n2] .state")).isEqualTo("failed");
        assertFailedAsABackup("the backup of shop has failed: n2");
    }

    private void drill() throws IOException, InterruptedException {
        runAndShow(Scene.DONE, "succeeded", "backup", "shop", "--verify");
        assertThat(browser.text(".subtitle")).contains("drill of the backup");
        open("/clusters/shop");
        browser.follow("#backups");
        assertThat(browser.text("#tables")).contains("shop-1.1", "read back", "Drills");
        assertSound();

        Map<Path, byte[]> archives = new HashMap<>();
        for (JsonObject backup :
                Json.objects(Json.parse(run("nodes", "backups", "shop", "--output", "json")), "backups")) {
            Path archive = Path.of(Json.text(backup, "path"));
            archives.put(archive, Files.readAllBytes(archive));
            Files.write(archive, new byte[(int) Files.size(archive)]);
        }
        runAndShow(Scene.ENDED_BADLY, "failed", "backup", "shop", "--verify");
        assertFailedAsABackup("the drill of the backup of shop has failed");
        open("/clusters/shop/backups");
        assertThat(browser.texts("#tables .result")).contains("failed");
        for (Path archive : archives.keySet()) {
            Files.write(archive, archives.get(archive));
        }
    }

    private void assertFailedAsABackup(String headline) throws IOException, InterruptedException {
        assertThat(browser.text("main")).containsIgnoringCase(headline).doesNotContain("rolled");
        assertThat(run("rollouts", "show", "shop")).contains(" failed\n").doesNotContain("rolled");
        assertThat(Json.text(scene.rollout(), "state"))
                .as("the documented state")
                .isEqualTo("rolled-back");
    }

    private void restore() throws IOException, InterruptedException {
        failOnceAndRetry(scene.planned("nodes", "restore", "n2", "--backup", "shop-1.1", "--accept-loss"));
        assertThat(browser.text(".subtitle")).contains("restore of backup shop-1.1 of n2");
    }

    private void restart() throws IOException, InterruptedException {
        String plan = scene.planned("restart", "shop", "--on-failure", "hold");
        open("/clusters/shop");
        browser.type("[name=modules]", "Greeter");
        Object page = browser.document();
        scene.product().fault("n2", "verify", true);
        scene.apply(plan, Scene.HELD);
        browser.until("the forms are disabled", () -> browser.count("#plan-reload:disabled") == 1);
        scene.product().fault("n2", "verify", false);
        assertThat(run("rollouts", "retry", "shop")).contains("running");
        browser.until("the forms are enabled", () -> browser.count("#plan-reload:enabled, #do-restart") == 2);
        assertThat(browser.script("return document.querySelector('[name=modules]').value"))
                .isEqualTo("Greeter");
        assertThat(browser.document()).as("the page was not reloaded").isEqualTo(page);

        open("/rollouts/shop");
        assertThat(browser.text("#state")).isEqualTo("succeeded");
        assertThat(browser.text("main")).contains("sample restart", "n2: verify failed");
    }

    private void reconfigure() throws IOException, InterruptedException {
        var unused = run("reconfigure", "shop", "--apply", "--if-needed");
        Path file = scene.product().home("n1").resolve("node.properties");
        // Two listeners on one port.
        Files.writeString(file, Files.readString(file).replaceFirst("(node.n1 = )(\\d+) \\d+", "$1$2 $2"));
        apply(scene.planned("reconfigure", "shop"), "rolled-back");
        assertThat(browser.text("#facts")).contains("n1: returned to the last good files");

        Files.writeString(file, "# reviewed\n", StandardOpenOption.APPEND);
        apply(scene.planned("reconfigure", "shop"), "succeeded");
        assertThat(browser.text("main"))
                .contains("reconfiguration", "n1: activated", "rota rollback shop --of " + id());
    }

    private void upgradeAndRollBack() throws IOException, InterruptedException {
        failOnceAndRetry(scene.plan("1.1"));
        assertThat(browser.text(".subtitle")).contains("upgrade 1.0 → 1.1");

        browser.type("#undo [name=stable]", "0s");
        browser.follow("#plan-rollback");
        failOnceAndRetry(id());
        assertThat(browser.text(".subtitle")).contains("rollback 1.1 → 1.0");
        scene.assertRuns("1.0");

        apply(scene.plan("1.1", "--again", "the fault is gone"), "succeeded");
    }

    private void reload() throws IOException, InterruptedException {
        apply(greeting("     "), "rolled-back");
        assertThat(browser.text("#facts")).contains("rolled back to the previous modules");

        apply(greeting("hello"), "succeeded");
        String fix = id();
        assertThat(browser.text(".subtitle")).contains("reload of Greeter from upload ");
        assertThat(browser.texts("#facts tbody tr")).hasSize(3).allMatch(row -> row.contains("Greeter"));
        assertThat(browser.text("#undo .command")).isEqualTo("rota rollback shop --of " + fix);

        open("/plans/" + scene.planned("reload", "shop", "--from", "1.0"));
        assertThat(browser.text(".warnings"))
                .contains("older code: the files of 1.0 into 1.1", "removes these hot fixes", "Greeter on n1, n2, n3");
        applyShownPlan("succeeded");
        String older = id();
        assertThat(browser.text(".subtitle")).containsPattern("reload of Greeter from sample-1.0");

        open("/rollouts/" + fix);
        assertThat(browser.count("#plan-rollback")).isZero();
        assertThat(browser.text("#facts")).contains("not possible now: rollout " + older);

        open("/rollouts/" + older);
        browser.type("#undo [name=stable]", "0s");
        browser.follow("#plan-rollback");
        applyShownPlan("succeeded");
        assertThat(browser.text(".subtitle")).contains("undo of the reload " + older + " (Greeter)");
        open("/rollouts/" + older);
        assertThat(browser.count("#plan-rollback")).isZero();
    }

    private void outdateAPlan() throws IOException, InterruptedException {
        String row = "tr:has(#row-" + scene.plan("1.2") + ")";
        open("/clusters/shop");
        assertThat(browser.text(row)).contains("planned", "upgrade 1.1 → 1.2");
        assertThat(run("releases", "withdraw", "sample", "1.2", "--reason", "broken"))
                .contains("1.2");
        browser.awaitText(row, "stale");
    }

    private void listTheHistory() throws IOException, InterruptedException {
        scene.product().fault("n1", "verify", true);
        apply(scene.planned("restart", "shop", "--on-failure", "hold"), "held");
        browser.follow("#do-abort");
        browser.follow("#confirm");
        browser.awaitText("#state", "aborted");
        assertThat(browser.text("#facts")).containsPattern("Aborted by\\s+demo");

        open("/history");
        String[] words = {"drill of the backup", "failed", "reload of Greeter", "undo of the reload", "restart", "demo"
        };
        assertThat(browser.text("#rollouts")).contains(words);
        assertThat(run("rollouts", "list")).contains(words);
    }

    private String greeting(String text) throws IOException, InterruptedException {
        Path files = scene.directory().resolve("greets " + text);
        SampleModules.write(files, "Greeter", "hullo", text);
        return scene.planned("reload", "shop", "--from", files.toString());
    }

    /** For a command that applies its plan itself. */
    private void runAndShow(int exit, String state, String... words) throws IOException, InterruptedException {
        scene.expect(exit, scene.rota(words));
        open("/rollouts/shop");
        assertThat(browser.text("#state")).isEqualTo(state);
        assertSound();
    }

    private void failOnceAndRetry(String plan) throws IOException {
        scene.product().fault("n2", "verify", true);
        apply(plan, "held");
        assertThat(browser.text("#hold")).contains("n2");
        scene.product().fault("n2", "verify", false);
        browser.follow("#do-retry");
        browser.awaitText("#state", "succeeded");
    }

    private void apply(String plan, String state) {
        open("/plans/" + plan);
        applyShownPlan(state);
    }

    private void applyShownPlan(String state) {
        assertSound();
        browser.follow("#do-apply");
        browser.follow("#confirm");
        browser.awaitText("#state", state);
        assertSound();
    }

    private void assertSound() {
        assertThat(browser.overflow(Browser.PHONE)).as(browser.url()).isZero();
        assertThat(browser.errors()).as(browser.url()).isEmpty();
    }

    /** The id of the plan or rollout that is shown. */
    private String id() {
        return browser.url().substring(browser.url().lastIndexOf('/') + 1);
    }

    private void open(String path) {
        browser.open(URI.create(browser.url()).resolve(path).toString());
    }

    private String run(String... words) throws IOException, InterruptedException {
        return scene.rota(words).orThrow("rota " + words[0]);
    }

    private static Path recipes(Path directory) throws IOException {
        Path recipes = Files.createDirectories(directory.resolve("recipes"));
        String sample = RecipeSource.read(Scene.repository(), "sample");
        Files.writeString(
                recipes.resolve("sample.yaml"), sample.replace(VERIFY, FAILING_STEP + VERIFY) + CONFIGURATION);
        return recipes;
    }

    private static Chromium chromium() throws IOException, InterruptedException {
        try {
            return Chromium.find();
        } catch (Unavailable e) {
            return abort(String.valueOf(e.getMessage()));
        }
    }
}

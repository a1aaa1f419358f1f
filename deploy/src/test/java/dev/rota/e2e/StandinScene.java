package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.contract.Phase;
import dev.rota.crash.Points;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Network;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Product;
import dev.rota.demo.Site;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/** A coordinator, agents and the cluster of a product's stand-in, and short words for what tests do with them. */
final class StandinScene<P extends Product> implements AutoCloseable {
    static final int DONE = 0;
    static final int REFUSED = 3;
    static final int ENDED_BADLY = 6;
    static final int HELD = 7;

    private static final List<String> AT_ONCE = List.of("--stable", "0s", "--gate-every", "200ms", "--output", "json");

    private final Points points;
    private final Stage stage;
    private final P product;
    private int confirmed;

    /** Brings everything up, with the product's releases and notes in the catalogue. Where the product cannot be had, the test is skipped. */
    StandinScene(Path directory, String name, int nodes, Class<P> type) throws IOException, InterruptedException {
        this(directory, name, nodes, type, UnaryOperator.identity());
    }

    /** The same; {@code recipe} changes the built-in recipe, such as deadlines a test has to wait for. */
    StandinScene(Path directory, String name, int nodes, Class<P> type, UnaryOperator<String> recipe)
            throws IOException, InterruptedException {
        this(directory, name, nodes, type, recipe, Optional.empty());
    }

    /** The same, with a product that the test configures. */
    StandinScene(Path directory, String name, int nodes, Function<Site, Product> factory, Class<P> type)
            throws IOException, InterruptedException {
        this(directory, name, nodes, type, UnaryOperator.identity(), Optional.of(factory));
    }

    private StandinScene(
            Path directory,
            String name,
            int nodes,
            Class<P> type,
            UnaryOperator<String> recipe,
            Optional<Function<Site, Product>> factory)
            throws IOException, InterruptedException {
        Path repository = Path.of(System.getProperty("rota.repository")).toRealPath();
        this.points = new Points(repository, directory.toRealPath(), name, "${node.name}", recipe);
        Optional<Path> recipes = Optional.of(points.recipes());
        this.stage = factory.isPresent()
                ? new Stage(repository, directory.toRealPath(), factory.get(), nodes, recipes, 1, Network.LOOPBACK)
                : new Stage(repository, directory.toRealPath(), name, nodes, recipes);
        this.product = type.cast(stage.product());
        try {
            stage.bringUp();
            stage.rota().addReleases();
            Optional<Path> notes = product.notes();
            if (notes.isPresent()) {
                rota("releases", "import", name, notes.get().toString()).orThrow("rota releases import");
            }
        } catch (Unavailable e) {
            stage.close();
            Assumptions.abort(String.valueOf(e.getMessage()));
        } catch (IOException | InterruptedException | RuntimeException e) {
            stage.close();
            throw e;
        }
    }

    P product() {
        return product;
    }

    Installation installation() {
        return stage.rota();
    }

    Outcome rota(String... words) throws IOException, InterruptedException {
        return stage.rota().rota(words);
    }

    /** Has {@code rota} make a plan, without waiting times in its gates; its id. */
    String planned(String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(AT_ONCE);
        Outcome plan = rota(all.toArray(String[]::new));
        assertThat(plan.exit()).as(plan.output()).isEqualTo(DONE);
        return Json.text(Json.parse(plan.output()), "id");
    }

    /** A plan for an upgrade. */
    String upgrade(String to, String... more) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("plan", product.cluster(), "--to", to));
        all.addAll(List.of(more));
        return planned(all.toArray(String[]::new));
    }

    /** Restarts what was installed by hand, of whose release nothing is known but its version; {@code more} are words for {@code rota restart}. */
    void restart(String... more) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("restart", product.cluster()));
        all.addAll(List.of(more));
        apply(planned(all.toArray(String[]::new)), DONE);
        assertRuns(product.installedVersion());
    }

    /** Carries a plan out to its end, or until it is held for anything but what a person has to do, which is confirmed. */
    void apply(String plan, int expected) throws IOException, InterruptedException {
        ended(rota("apply", plan, "--wait"), expected);
    }

    /** Gives the rollout that is held an answer, and follows it. */
    void answer(String answer, int expected, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("rollouts", answer, product.cluster()));
        words.addAll(List.of(more));
        rota(words.toArray(String[]::new)).orThrow("rota rollouts " + answer);
        ended(rota("rollouts", "watch", product.cluster()), expected);
    }

    private void ended(Outcome first, int expected) throws IOException, InterruptedException {
        Outcome outcome = confirmed(first);
        if (outcome.exit() != expected) {
            throw new AssertionError("the rollout ended with " + outcome.exit() + ", not " + expected + ":\n" + why()
                    + "\n" + product.describeNodes() + "\n" + outcome.output());
        }
    }

    /** Confirms what a person has to do, as often as the rollout asks for it. */
    private Outcome confirmed(Outcome first) throws IOException, InterruptedException {
        Outcome outcome = first;
        while (outcome.exit() == HELD && isManual(Json.object(rollout(), "hold"))) {
            confirm();
            outcome = rota("rollouts", "watch", product.cluster());
        }
        return outcome;
    }

    private static boolean isManual(JsonObject hold) {
        return Json.text(hold, "code").equals("MANUAL_STEP");
    }

    private void confirm() throws IOException, InterruptedException {
        rota("rollouts", "confirm", product.cluster(), "--all").orThrow("rota rollouts confirm");
        confirmed++;
    }

    /** How often a rollout has waited for what a person has to do. */
    int confirmed() {
        return confirmed;
    }

    String why() throws IOException, InterruptedException {
        return rota("why", product.cluster()).output();
    }

    JsonObject rollout() throws IOException, InterruptedException {
        return stage.rota().rollout();
    }

    /** Where the rollout is held: phase and node. */
    String heldAt() throws IOException, InterruptedException {
        JsonObject hold = Json.object(rollout(), "hold");
        return Json.text(hold, "phase") + "@" + Json.text(hold, "node");
    }

    /** Carries a plan out until it is held in that phase; answers why. */
    String applyUntilHeld(String plan, String phase) throws IOException, InterruptedException {
        apply(plan, HELD);
        return heldIn(phase);
    }

    /** Tries again until the rollout is held in that phase; answers why. */
    String retryUntilHeld(String phase) throws IOException, InterruptedException {
        answer("retry", HELD);
        return heldIn(phase);
    }

    private String heldIn(String phase) throws IOException, InterruptedException {
        assertThat(heldAt()).as(why()).startsWith(phase + "@");
        return Json.object(rollout(), "hold").toString();
    }

    /**
     * Makes one phase after the other fail on that node, in the order they come in, and has the rollout go on once the cause is gone. Ends
     * where the last one holds it.
     */
    void failInTurn(String plan, String node, String to, List<String> phases) throws IOException, InterruptedException {
        product.injectFault(phases.get(0), node, to);
        apply(plan, HELD);
        assertHeldAt(phases.get(0), node);
        for (String phase : phases.subList(1, phases.size())) {
            product.heal();
            product.injectFault(phase, node, to);
            answer("retry", HELD);
            assertHeldAt(phase, node);
        }
    }

    /**
     * Carries a plan out to its end while every phase fails once, after all it has done: it has to bear being tried again. It fails on the
     * first node; migrations, wherever they run.
     *
     * @return the phases that failed, in order
     */
    List<String> applyWhileEveryPhaseFails(String plan) throws IOException, InterruptedException {
        for (Phase phase : Phase.values()) {
            points.fail(phase.label(), product.nodes().get(0), Points.END);
        }
        for (String node : product.nodes()) {
            points.fail(Phase.MIGRATE.label(), node, Points.END);
        }
        List<String> failed = new ArrayList<>();
        Outcome outcome = rota("apply", plan, "--wait");
        while (outcome.exit() == HELD) {
            JsonObject hold = Json.object(rollout(), "hold");
            if (isManual(hold)) {
                confirm();
            } else {
                assertThat(hold.toString()).contains("was to fail here");
                failed.add(Json.text(hold, "phase"));
                rota("rollouts", "retry", product.cluster()).orThrow("rota rollouts retry");
            }
            outcome = rota("rollouts", "watch", product.cluster());
        }
        ended(outcome, DONE);
        return failed;
    }

    /** Takes the newest rollout back after two ways back were given up: one since a backup was away, one when a node had been started. */
    void takeBackAtTheThirdTry() throws IOException, InterruptedException {
        String upgrade = Json.text(rollout(), "id");
        String[] back = {"plan", product.cluster(), "--rollback-of", upgrade, "--accept-loss"};
        String node = product.nodes().get(0);
        Path backup = stage.directory()
                .resolve(
                        "rota/" + node + "-data/backups/" + upgrade + ".1/" + node + "/" + product.name() + ".tar.zst");
        points.fail("stop", node, Points.END);
        applyUntilHeld(planned(back), "stop");
        Path away = Files.move(backup, stage.directory().resolve("away"));
        retryUntilHeld("restore");
        abortWhenAllRest();
        Files.move(away, backup);

        points.fail("start", node, Points.BEGIN);
        applyUntilHeld(planned(back), "start");
        abortWhenAllRest();
        assertThat(rota("plan", product.cluster(), "--rollback-of", product.cluster(), "--accept-loss")
                        .output())
                .contains("DATA_HALF_CHANGED");
        apply(planned(back), DONE);
    }

    void abortWhenAllRest() throws IOException, InterruptedException {
        awaitOtherNodes();
        answer("abort", ENDED_BADLY);
    }

    /** Waits until no node is still in the phase that holds the rollout. */
    void awaitOtherNodes() throws IOException, InterruptedException {
        String phase = Json.text(Json.object(rollout(), "hold"), "phase");
        Awaitility.await("no other node is at work")
                .atMost(Scene.LONG)
                .until(() -> Json.list(rollout(), "nodes").asList().stream()
                        .noneMatch(n -> Json.text(n.getAsJsonObject(), "state").equals(phase)));
    }

    /** Takes the newest rollout back as a whole; what was written since its backups may be lost. */
    void takeBack() throws IOException, InterruptedException {
        apply(planned("plan", product.cluster(), "--rollback-of", product.cluster(), "--accept-loss"), DONE);
    }

    /**
     * Gives a full stop up after everything was stopped and before anything was changed: nobody serves, and {@code rota doctor} starts all.
     */
    void giveUpStopped(String plan) throws IOException, InterruptedException {
        points.fail(Phase.BACKUP.label(), product.nodes().get(0), Points.END);
        applyUntilHeld(plan, "backup");
        rota("rollouts", "abort", product.cluster()).orThrow("rota rollouts abort");
        Outcome repaired = rota("doctor", product.cluster(), "--fix", "--wait");
        assertThat(repaired.exit()).as(repaired.output()).isEqualTo(DONE);
        assertThat(rota("doctor", product.cluster()).exit()).isEqualTo(DONE);
    }

    private void assertHeldAt(String phase, String node) throws IOException, InterruptedException {
        if (!heldAt().equals(phase + "@" + node)) {
            throw new AssertionError("it was to be held at " + phase + " of " + node + ":\n" + why());
        }
    }

    /** Stops the clients; nothing they wrote may be lost. */
    LoadFigures stopLoad() throws IOException, InterruptedException {
        LoadFigures load = product.stopLoad();
        assertThat(load.requests()).isPositive();
        assertThat(load.lostWrites()).isZero();
        return load;
    }

    void assertNobodyNoticed() throws IOException, InterruptedException {
        assertThat(stopLoad().failedRequests()).as("%s", product.reportExtras()).isZero();
    }

    void assertRuns(String version) throws InterruptedException {
        assertThat(product.verify(version)).isEmpty();
    }

    @Override
    public void close() {
        stage.close();
    }
}

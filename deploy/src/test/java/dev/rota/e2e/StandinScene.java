package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Product;
import dev.rota.demo.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;

/** A running stand-in of a product, with its releases and notes, and the fault scenarios that the stand-ins share. */
final class StandinScene<P extends Product> extends Scene<P> {
    final Points points;

    StandinScene(Path directory, String name, int nodes, Function<Site, P> product)
            throws IOException, InterruptedException {
        this(directory, name, nodes, product, UnaryOperator.identity());
    }

    /** {@code recipe} changes the built-in recipe, such as deadlines that a test has to wait for. */
    StandinScene(Path directory, String name, int nodes, Function<Site, P> product, UnaryOperator<String> recipe)
            throws IOException, InterruptedException {
        this(directory, product, nodes, new Points(repository(), directory.toRealPath(), name, "${node.name}", recipe));
    }

    private StandinScene(Path directory, Function<Site, P> product, int nodes, Points points)
            throws IOException, InterruptedException {
        super(directory, product, nodes, Optional.of(points.recipes()), 1);
        this.points = points;
        startWithReleases();
        rota().importNotes();
    }

    /** Restarts what was installed by hand, of whose release nothing is known but its version; {@code more} are words for {@code rota restart}. */
    void restart(String... more) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("restart", cluster()));
        all.addAll(List.of(more));
        apply(planned(all.toArray(String[]::new)), DONE);
        assertRuns(product().installedVersion());
    }

    /** Carries a plan out to its end, or until it is held for anything but what a person has to do, which is confirmed. */
    @Override
    Outcome apply(String plan, int expected) throws IOException, InterruptedException {
        return ended(rota("apply", plan, "--wait"), expected);
    }

    /** Gives the rollout that is held an answer, and follows it. */
    void answer(String answer, int expected, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("rollouts", answer, cluster()));
        words.addAll(List.of(more));
        rota(words.toArray(String[]::new)).orThrow("rota rollouts " + answer);
        ended(rota("rollouts", "watch", cluster()), expected);
    }

    private Outcome ended(Outcome first, int expected) throws IOException, InterruptedException {
        return expect(expected, confirming(first));
    }

    /** Asserts the code with which a reconfiguration is refused. */
    void assertNoReconfiguration(String code) throws IOException, InterruptedException {
        assertThat(rota("reconfigure", cluster(), "--dry-run", "-o", "json").output())
                .contains(code);
    }

    /** Asserts that a syntax error in the file is noticed, and that nothing is pending without it. */
    void assertTracked(Path file) throws IOException, InterruptedException {
        String text = Files.readString(file);
        assertNoReconfiguration("NOTHING_CHANGED");
        Files.writeString(file, text + "(");
        assertNoReconfiguration("CONFIGURATION_INVALID");
        Files.writeString(file, text);
    }

    /** Where the rollout is held: phase and node. */
    String heldAt() throws IOException, InterruptedException {
        JsonObject hold = hold();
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
        return hold().toString();
    }

    /**
     * Makes one phase after the other fail on that node, in the order they come in, and has the rollout go on once the cause is gone. Ends
     * where the last one holds it.
     */
    void failInTurn(String plan, String node, String to, List<String> phases) throws IOException, InterruptedException {
        product().injectFault(phases.get(0), node, to);
        apply(plan, HELD);
        assertHeldAt(phases.get(0), node);
        for (String phase : phases.subList(1, phases.size())) {
            product().heal();
            product().injectFault(phase, node, to);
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
            points.fail(phase.label(), product().nodes().get(0), Points.END);
        }
        for (String node : product().nodes()) {
            points.fail(Phase.MIGRATE.label(), node, Points.END);
        }
        List<String> failed = new ArrayList<>();
        Outcome outcome = confirming(rota("apply", plan, "--wait"));
        while (outcome.exit() == HELD) {
            JsonObject hold = hold();
            assertThat(hold.toString()).contains("was to fail here");
            failed.add(Json.text(hold, "phase"));
            rota("rollouts", "retry", cluster()).orThrow("rota rollouts retry");
            outcome = confirming(rota("rollouts", "watch", cluster()));
        }
        ended(outcome, DONE);
        return failed;
    }

    /** Takes the newest rollout back after two ways back were given up: one since a backup was away, one when a node had been started. */
    void rollBackAtTheThirdTry() throws IOException, InterruptedException {
        String upgrade = Json.text(rollout(), "id");
        String[] back = {"plan", cluster(), "--rollback-of", upgrade, "--accept-loss"};
        String node = product().nodes().get(0);
        Path backup = directory()
                .resolve("rota/" + node + "-data/backups/" + upgrade + ".1/" + node + "/"
                        + product().name() + ".tar.zst");
        points.fail("stop", node, Points.END);
        applyUntilHeld(planned(back), "stop");
        Path away = Files.move(backup, directory().resolve("away"));
        retryUntilHeld("restore");
        abortWhenAllRest();
        Files.move(away, backup);

        points.fail("start", node, Points.BEGIN);
        applyUntilHeld(planned(back), "start");
        abortWhenAllRest();
        assertThat(rota("plan", cluster(), "--rollback-of", cluster(), "--accept-loss")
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
        String phase = Json.text(hold(), "phase");
        Awaitility.await("no other node is at work")
                .atMost(Scene.LONG)
                .until(() -> Json.list(rollout(), "nodes").asList().stream()
                        .noneMatch(n -> Json.text(n.getAsJsonObject(), "state").equals(phase)));
    }

    /** Takes the newest rollout back as a whole; what was written since its backups may be lost. */
    void rollBack() throws IOException, InterruptedException {
        apply(planned("plan", cluster(), "--rollback-of", cluster(), "--accept-loss"), DONE);
    }

    /**
     * Gives a full stop up after everything was stopped and before anything was changed: the abort starts all nodes again.
     */
    void giveUpStopped(String plan) throws IOException, InterruptedException {
        points.fail(Phase.BACKUP.label(), product().nodes().get(0), Points.END);
        applyUntilHeld(plan, "backup");
        rota("rollouts", "abort", cluster()).orThrow("rota rollouts abort");
        Outcome aborted = rota("rollouts", "watch", cluster());
        assertThat(aborted.exit()).as(aborted.output()).isEqualTo(ENDED_BADLY);
        assertThat(rota("doctor", cluster()).exit()).isEqualTo(DONE);
    }

    private void assertHeldAt(String phase, String node) throws IOException, InterruptedException {
        if (!heldAt().equals(phase + "@" + node)) {
            throw new AssertionError("it was to be held at " + phase + " of " + node + ":\n" + why());
        }
    }
}

package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@link Stage} with the commands and assertions that the tests of every product use. */
class Scene<P extends Product> extends Stage {
    static final int DONE = 0;
    static final int REFUSED = 3;
    static final int NOT_FOUND = 4;
    static final int ENDED_BADLY = 6;
    static final int HELD = 7;
    static final Duration LONG = Duration.ofSeconds(90);

    private int confirmed;

    /** Starts nothing yet. */
    Scene(Path directory, Function<Site, P> product, int nodes, Optional<Path> recipes, int coordinators)
            throws IOException {
        super(
                repository(),
                Files.createDirectories(directory).toRealPath(),
                product::apply,
                nodes,
                recipes,
                coordinators,
                Network.LOOPBACK);
    }

    /** Starts three nodes and one coordinator, which knows the releases. */
    static <P extends Product> Scene<P> started(Path directory, Function<Site, P> product)
            throws IOException, InterruptedException {
        Scene<P> scene = new Scene<>(directory, product, 3, Optional.empty(), 1);
        scene.startWithReleases();
        return scene;
    }

    static Path repository() throws IOException {
        return Path.of(System.getProperty("rota.repository", "..")).toRealPath();
    }

    /** Skips the test if this machine cannot have the product. A failure leaves no process behind. */
    final void startWithReleases() throws IOException, InterruptedException {
        try {
            bringUp();
            rota().addReleases();
        } catch (Unavailable e) {
            close();
            abort(String.valueOf(e.getMessage()));
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the constructor's factory made it
    public final P product() {
        return (P) super.product();
    }

    final String cluster() {
        return product().cluster();
    }

    final Outcome rota(String... words) throws IOException, InterruptedException {
        return rota().rota(words);
    }

    /** Runs a command that makes a plan, without delays in its gates, and returns the plan's id. */
    final String planned(String... words) throws IOException, InterruptedException {
        return Json.text(rota().planWithoutDelays(List.of(words)), "id");
    }

    /** The same for an upgrade. */
    final String plan(String to, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("plan", cluster(), "--to", to));
        words.addAll(List.of(more));
        return planned(words.toArray(String[]::new));
    }

    /** Starts a rollout and returns at once. */
    final void begin(String plan) throws IOException, InterruptedException {
        rota("apply", plan).orThrow("rota apply");
    }

    /** Applies a plan and waits; the command must end with that exit code. */
    Outcome apply(String plan, int expected) throws IOException, InterruptedException {
        return expect(expected, rota("apply", plan, "--wait"));
    }

    final Outcome expect(int expected, Outcome outcome) throws IOException, InterruptedException {
        if (outcome.exit() != expected) {
            throw new AssertionError("rota ended with " + outcome.exit() + ", not " + expected + ":\n" + why() + "\n"
                    + product().describeNodes() + "\n" + outcome.output());
        }
        return outcome;
    }

    /** Follows the rollout past its manual steps, until it ends or is held for another reason. */
    final Outcome confirming(Outcome first) throws IOException, InterruptedException {
        Outcome outcome = first;
        while (outcome.exit() == HELD && rota().confirmManualSteps()) {
            confirmed++;
            outcome = rota("rollouts", "watch", cluster());
        }
        return outcome;
    }

    /** How often a rollout has waited for manual steps. */
    final int confirmed() {
        return confirmed;
    }

    final JsonObject awaitSucceeded() throws IOException, InterruptedException {
        await("the rollout ends")
                .atMost(LONG)
                .pollInterval(Duration.ofMillis(200))
                .failFast("the rollout is held", () -> state().equals("held"))
                .until(() -> state().equals("succeeded"));
        return rollout();
    }

    private String state() throws IOException, InterruptedException {
        return rota().poll("rollouts", "show", cluster())
                .map(rollout -> Json.text(rollout, "state"))
                .orElse("");
    }

    final JsonObject rollout() throws IOException, InterruptedException {
        return rota().rollout();
    }

    final JsonObject hold() throws IOException, InterruptedException {
        return rota().hold();
    }

    final String why() throws IOException, InterruptedException {
        return rota("why", cluster()).output();
    }

    /** Stops the clients; none of their writes may be lost. */
    final LoadFigures stopLoad() throws IOException, InterruptedException {
        LoadFigures load = product().stopLoad();
        assertThat(load.requests()).isPositive();
        assertThat(load.lostWrites()).isZero();
        return load;
    }

    /** The same, and no request may have failed. */
    final void assertNobodyNoticed() throws IOException, InterruptedException {
        assertThat(stopLoad().failedRequests())
                .as("%s", product().reportExtras())
                .isZero();
    }

    /** Each node's answer to {@code version.data}, empty for none. The agents must run on this machine. */
    final List<String> dataVersions() throws IOException, InterruptedException {
        List<String> answers = new ArrayList<>();
        for (String node : product().nodes()) {
            answers.add(dataVersion(rota().observe(node).output()));
        }
        return answers;
    }

    /** The answer in the output of {@code rota-agent observe}. */
    static String dataVersion(String observed) {
        Matcher line = Pattern.compile("(?m)^data version: ([\\d.]*)").matcher(observed);
        assertThat(line.find()).as(observed).isTrue();
        return line.group(1);
    }

    final void assertRuns(String version) throws InterruptedException {
        assertThat(product().verify(version)).isEmpty();
    }
}

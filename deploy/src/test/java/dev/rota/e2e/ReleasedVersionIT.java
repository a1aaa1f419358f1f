package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades Rota itself from a build of each release that has a rollout held. */
@Tag("packages")
class ReleasedVersionIT {
    private static final String STEP = "stop all of Rota";

    private final Path current = Path.of(System.getProperty("rota.repository")).toAbsolutePath();

    @TempDir
    private Path directory;

    /** A repository of links, whose launchers lead to either version. */
    @TempDir
    private Path installed;

    @Test
    void everyMixWithThePreviousReleaseWorks() throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(RotaPackages.previous(), 3)) {
            Installation rota = stage.rota();
            JsonObject held = hold(stage);

            install(current, "rota-coordinator");
            restart(rota, "c1");
            restart(rota, "c2");
            lead(rota, Set.of("c1", "c2"));
            assertSameRollout(rota.rollout(), held);
            install(current, "rota-agent");
            restartAgent(rota, "n2");
            stage.product().heal();
            rota.rota("rollouts", "retry", "shop").orThrow("retry");
            rota.rota("rollouts", "watch", "shop").orThrow("watch");
            assertThat(stage.product().verify("1.1")).isEmpty();
            String restart = plan(rota, "restart", "shop");
            JsonObject finished = rota.rollout();
            assertThat(Json.number(coordinators(rota), "featureLevel")).isEqualTo(FeatureLevel.PREVIOUS);

            // The released coordinator has read everything that the new ones wrote.
            // With both of them running, they could pass the leadership to each other for ever.
            String follower = Json.text(coordinators(rota), "leaderName").equals("c1") ? "c2" : "c1";
            rota.coordinators().kill(follower);
            lead(rota, Set.of("c3"));
            assertSameRollout(rota.rollout(), finished);
            start(rota, follower);
            restart(rota, "c3");
            await("the current feature level")
                    .until(() -> Json.number(coordinators(rota), "featureLevel") == FeatureLevel.SUPPORTED);
            rota.awaitServing();
            assertSameRollout(rota.rollout(), finished);
            rota.rota("apply", restart, "--wait").orThrow("restart");

            restartAgent(rota, "n1");
            apply(rota, Scene.DONE, "plan", "shop", "--rollback-of", Json.text(held, "id"));
            assertThat(stage.product().verify("1.0")).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.rota.e2e.RotaPackages#older")
    void anOlderReleaseIsRefusedAndItsRolloutContinuesAfterAFullStop(String commit)
            throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(commit, 1)) {
            Installation rota = stage.rota();
            JsonObject held = hold(stage);
            install(current, "rota");
            assertThat(rota.rota("restart", "shop", "--dry-run").output()).contains(STEP);

            install(current, "rota-agent");
            rota.stopAgent("n1");
            rota.startAgent("n1");
            await("the old coordinator is refused")
                    .until(() -> Files.readString(rota.agentLog("n1")).contains(STEP));

            install(current, "rota-coordinator");
            rota.killCoordinator();
            rota.startCoordinator();
            await("the old agent is refused")
                    .until(() -> Files.readString(rota.agentLog("n2")).contains(STEP));

            restartAgent(rota, "n2");
            assertSameRollout(rota.rollout(), held);
            stage.product().heal();
            assertThat(rota.rota("why", "shop").output()).contains("adopt-recipe");
            rota.rota("rollouts", "adopt-recipe", "shop", "--reason", "Rota was upgraded")
                    .orThrow("adopt-recipe");
            rota.rota("rollouts", "watch", "shop").orThrow("watch");
            assertThat(stage.product().verify("1.1")).isEmpty();
        }
    }

    private Stage stage(String commit, int coordinators) throws IOException, InterruptedException, Unavailable {
        Path released = RotaPackages.released(commit);
        linkRepository();
        for (String program : List.of("rota", "rota-agent", "rota-coordinator")) {
            install(released, program);
        }
        return new Stage(installed, directory, "sample", 2, Optional.empty(), coordinators, Network.LOOPBACK);
    }

    private static JsonObject hold(Stage stage) throws IOException, InterruptedException, Unavailable {
        Installation rota = stage.rota();
        rota.withDefaultReview();
        stage.bringUp();
        rota.addReleases();
        stage.product().injectFault("start", "n2", "1.1");
        apply(rota, Scene.HELD, "plan", "shop", "--to", "1.1");
        return rota.rollout();
    }

    /** Each poll starts a JVM. */
    private static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(Scene.LONG)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1));
    }

    private static void assertSameRollout(JsonObject actual, JsonObject expected) {
        for (String field : List.of("id", "state", "nodes", "path")) {
            assertThat(actual.get(field)).as(field).isNotNull().isEqualTo(expected.get(field));
        }
    }

    private static String plan(Installation rota, String... words) throws IOException, InterruptedException {
        String[] all = Stream.concat(
                        Stream.of(words), Stream.of("--stable", "0s", "--gate-every", "200ms", "--output", "json"))
                .toArray(String[]::new);
        return Json.text(Json.parse(rota.rota(all).orThrow(words[0])), "id");
    }

    private static void apply(Installation rota, int exit, String... words) throws IOException, InterruptedException {
        Processes.Outcome outcome = rota.rota("apply", plan(rota, words), "--wait");
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
    }

    private void restart(Installation rota, String coordinator) throws IOException, InterruptedException {
        rota.coordinators().kill(coordinator);
        start(rota, coordinator);
    }

    private void start(Installation rota, String coordinator) throws IOException {
        rota.coordinators().start(coordinator);
        await(coordinator + " catches up").until(() -> caughtUp(rota, coordinators(rota)));
    }

    private static boolean caughtUp(Installation rota, JsonObject list) {
        return !Json.text(list, "leaderName").isEmpty()
                && !Json.flag(list, "mayBeOld")
                && Json.list(list, "coordinators").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .allMatch(c -> rota.coordinators().runs(Json.text(c, "name"))
                                ? Json.flag(c, "connected") && Json.number(c, "behind") == 0
                                : !Json.flag(c, "connected"));
    }

    private static void restartAgent(Installation rota, String node) throws IOException, InterruptedException {
        rota.stopAgent(node);
        rota.startAgent(node);
        await("the agents connect")
                .until(() -> Json.list(
                                Json.parse(rota.rota("nodes", "shop", "--output", "json")
                                        .orThrow("nodes")),
                                "nodes")
                        .asList()
                        .stream()
                        .allMatch(n -> Json.flag(n.getAsJsonObject(), "connected")));
    }

    private void lead(Installation rota, Set<String> wanted) {
        await("one of " + wanted + " leads").until(() -> {
            JsonObject list = coordinators(rota);
            boolean leads = wanted.contains(Json.text(list, "leaderName"));
            if (caughtUp(rota, list) && !leads) {
                rota.rota("coordinators", "step-down").orThrow("step-down");
            }
            return leads && caughtUp(rota, list);
        });
    }

    /** Asks with the current command line, which knows the feature level. Everything else uses the released one. */
    private JsonObject coordinators(Installation rota) throws IOException, InterruptedException {
        Processes.Outcome outcome = run(
                rota.environment(),
                current.resolve("deploy/bin/rota").toString(),
                "coordinators",
                "list",
                "--output",
                "json");
        return outcome.exit() == 0 ? Json.parse(outcome.output()) : new JsonObject();
    }

    private Processes.Outcome run(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        try (Processes processes = new Processes(installed)) {
            return processes.run(List.of(command), environment, installed, Duration.ofMinutes(15), line -> {});
        }
    }

    private void linkRepository() throws IOException {
        Files.createDirectories(installed.resolve("deploy/bin"));
        try (Stream<Path> entries = Files.list(current.resolve("deploy"))) {
            for (Path entry : entries.filter(e -> !e.endsWith("bin")).toList()) {
                Files.createSymbolicLink(installed.resolve("deploy").resolve(entry.getFileName()), entry);
            }
        }
    }

    /** Processes that start from now on run this version. */
    private void install(Path version, String program) throws IOException {
        Path launcher = Path.of("deploy/bin", program);
        Files.deleteIfExists(installed.resolve(launcher));
        Files.createSymbolicLink(installed.resolve(launcher), version.resolve(launcher));
    }
}

package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Coordinators;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows how-to/lost-majority.md with a paused rollout, and with the lost coordinators returning. */
@Tag("engine")
class LostMajorityIT {
    private static final List<String> LOST = List.of("c1", "c2");

    private final Path current = Path.of(System.getProperty("rota.repository")).toAbsolutePath();

    @TempDir
    private Path directory;

    /** A repository of links, in which the coordinator's launcher can be replaced. */
    @TempDir
    private Path installed;

    @Test
    void theSurvivorFinishesARolloutAndGrowsBackToThree() throws IOException, InterruptedException, Unavailable {
        follow(current);
    }

    @Test
    void aReturningMajorityOfTheReleasedVersionIsFenced() throws IOException, InterruptedException, Unavailable {
        follow(RotaPackages.released(RotaPackages.previous()));
    }

    /** Agents and coordinators start with version {@code before}, and the lost coordinators return with it. */
    private void follow(Path before) throws IOException, InterruptedException, Unavailable {
        linkRepository(before);
        install(before);
        try (Stage stage = new Stage(installed, directory, "sample", 2, Optional.empty(), 3, Network.LOOPBACK)) {
            Installation rota = stage.rota();
            rota.withDefaultReview();
            Coordinators coordinators = rota.coordinators();
            Runbook runbook = new Runbook("lost-majority.md", rota, directory);
            stage.bringUp();
            Processes.Outcome paused = runbook.shell(
                    "rota restart shop --stable 0s --gate-every 200ms --canary 1 --pause-after canary --apply");
            assertThat(Json.text(rota.rollout(), "state")).as(paused.output()).isEqualTo("paused");
            install(current);
            Path backup = directory.resolve("c1.tar");
            runbook.shell("rota-coordinator backup --config " + runbook.config("c1") + " --out " + backup)
                    .orThrow("backup");
            for (String name : LOST) {
                coordinators.kill(name);
            }

            await().atMost(Scene.LONG)
                    .until(() -> rota.rota("coordinators", "list").output().contains("lost for good"));
            assertThat(runbook.attempt("rota coordinators list").output()).contains("lost for good");
            runbook.on("c3");
            runbook.set("OPERATOR", "demo");
            runbook.systemctl("stop");
            coordinators.kill("c3");
            assertThat(runbook.run("rota-coordinator recover")).contains("Voters: c1, c2, c3", "Nothing was changed");
            assertThat(runbook.run("rota-coordinator recover")).contains("now the only voter", "rollout shop-1");
            runbook.set("BACKUP", backup);
            runbook.run("tar");
            runbook.run("chown");
            assertThat(coordinators.data("c3").resolve("ca/ca-key.pem"))
                    .hasSameBinaryContentAs(coordinators.data("c1").resolve("ca/ca-key.pem"));
            runbook.systemctl("start");
            coordinators.start("c3");
            rota.awaitServing();
            runbook.run("rota hold --release");

            install(before);
            returnWithOldJournals(coordinators);
            install(current);
            for (String name : LOST) {
                coordinators.kill(name);
                assertThat(runbook.shell("rota-coordinator raise-term --config " + runbook.config(name) + " 1000000")
                                .orThrow("raise-term"))
                        .as("its term is still low")
                        .startsWith("raised the term");
            }

            for (String name : LOST) {
                runbook.on(name);
                runbook.run("mv");
                runbook.systemctl("start");
                coordinators.start(name);
                await().atMost(Scene.LONG).until(() -> role(rota, name).equals("learner"));
                runbook.run("rota coordinators add");
                runbook.assertFinished();
                runbook.repeat(3);
            }
            coordinators.kill("c3");
            rota.awaitServing();
            runbook.shell("rota rollouts resume shop-1 && rota rollouts watch shop-1")
                    .orThrow("resume");
            assertThat(Json.text(rota.rollout(), "state")).isEqualTo("succeeded");
        }
    }

    /** The recovered coordinator is frozen at first, so that the former majority can elect a leader. */
    private static void returnWithOldJournals(Coordinators coordinators) throws IOException, InterruptedException {
        coordinators.freeze("c3");
        for (String name : LOST) {
            coordinators.start(name);
        }
        await("the former leader is refused by an agent")
                .atMost(Scene.LONG)
                .until(() -> (Files.readString(coordinators.log("c1")) + Files.readString(coordinators.log("c2")))
                        .contains("the agent has seen term"));
        coordinators.thaw("c3");
        for (String name : LOST) {
            await(name + " has met the new generation")
                    .atMost(Scene.LONG)
                    .until(() -> Files.readString(coordinators.log(name))
                            .matches("(?s).*(is superseded|has a journal of another cluster).*"));
        }
    }

    private static String role(Installation rota, String name) throws IOException, InterruptedException {
        Processes.Outcome outcome = rota.rota("coordinators", "list", "--output", "json");
        JsonObject list = outcome.exit() == 0 ? Json.parse(outcome.output()) : new JsonObject();
        return Json.list(list, "coordinators").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(c -> Json.text(c, "name").equals(name) && Json.number(c, "behind") == 0)
                .map(c -> Json.text(c, "role"))
                .findFirst()
                .orElse("");
    }

    private void linkRepository(Path agents) throws IOException {
        Path bin = Files.createDirectories(installed.resolve("deploy/bin"));
        try (Stream<Path> entries = Files.list(current.resolve("deploy"))) {
            for (Path entry : entries.filter(e -> !e.endsWith("bin")).toList()) {
                Files.createSymbolicLink(installed.resolve("deploy").resolve(entry.getFileName()), entry);
            }
        }
        Files.createSymbolicLink(bin.resolve("rota"), current.resolve("deploy/bin/rota"));
        Files.createSymbolicLink(bin.resolve("rota-agent"), agents.resolve("deploy/bin/rota-agent"));
    }

    private void install(Path version) throws IOException {
        Path launcher = Path.of("deploy/bin/rota-coordinator");
        Files.deleteIfExists(installed.resolve(launcher));
        Files.createSymbolicLink(installed.resolve(launcher), version.resolve(launcher));
    }
}

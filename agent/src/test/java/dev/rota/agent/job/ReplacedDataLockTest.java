package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The product's user is {@code nobody} if the tests run as root, and otherwise the agent's own. */
class ReplacedDataLockTest {
    private static final String PHASES = """
              backup: {do: [{archive: {paths: ["${root}/www/orders"], to: "${backup.dir}/b.tar.gz"}}]}
              stop: {do: [{run: ["true"]}]}
            rollback:
              restore: {do: [{run: [sh, -e, ../restore.sh, "${replaced.dir}"], dir: "${root}/www"}]}
            """;

    private static final String KEEPS_IN_THE_WEB_ROOT = """
            store=$PWD/$(basename "$1")
            [ -d "$store" ] || { ln -s "$store" "$1/www" && mkdir -m 700 "$store"; }
            cp --backup=numbered orders "$store"; cp orders "$1"
            """;

    @TempDir
    Path dir;

    private Scene scene;
    private JobManager jobs;
    private DataLayout places;
    private Path store;

    @BeforeEach
    void start() throws IOException {
        FileModes.set(dir, 0755);
        places = new DataLayout(Files.createDirectory(dir.resolve("data")));
        FileModes.set(places.data(), 0711);
        store = dir.resolve("www/.rota-replaced-r1-n1");
        Files.writeString(Files.createDirectory(dir.resolve("www")).resolve("orders"), "paid");
        scene = new Scene(dir, TestRecipes.withPhases(PHASES), Map.of("root", dir.toString()));
        scene.user = RunAs.user("nobody");
        giveToProduct(dir.resolve("www"));
        jobs = scene.jobs();
    }

    @AfterEach
    void stop() throws IOException {
        scene.close();
        if (Files.isDirectory(store)) {
            FileModes.set(store, 0700);
        }
    }

    @Test
    void itIsLockedAfterEveryAttemptAndOpenDuringTheNext() throws IOException, InterruptedException {
        assertThat(restore(KEEPS_IN_THE_WEB_ROOT + "false").getCode()).isEqualTo("EXIT_STATUS");
        assertThat(productReads(dir.resolve("www/orders"))).isTrue();
        assertThat(productReads(store.resolve("orders"))).isFalse();

        assertThat(restore(KEEPS_IN_THE_WEB_ROOT).getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(productReads(store.resolve("orders"))).isFalse();
        assertThat(jobs.backups().list(1).getReplacedList()).anySatisfy(data -> {
            assertThat(data.getPath()).isEqualTo(store.toString());
            assertThat(data.getSizeBytes()).isEqualTo(8);
        });
    }

    @Test
    void rootTakesEveryCopyFromTheProductsUser() throws IOException, InterruptedException {
        assumeTrue(RunAs.agentIsRoot(), "needs root");
        Path backup =
                Path.of(run(step("backup").putValues("hop.restore", "yes")).getFactsOrThrow("backup.path"));

        restore(KEEPS_IN_THE_WEB_ROOT);

        assertThat(asProduct("chmod", "700", store.toString())).isFalse();
        assertThat(places.replaced("r1", "n1").resolve("orders")).hasContent("paid");
        assertThat(productReads(places.replaced("r1", "n1").resolve("orders"))).isFalse();
        assertThat(productReads(backup)).isFalse();
        giveToProduct(dir.resolve("www"));
        assertThat(productReads(store.resolve("orders"))).as("after chown -R").isFalse();
    }

    @Test
    void whatAnEarlierReleaseHasLeftIsLockedAtTheStart() throws IOException, InterruptedException {
        Path directory = Files.createDirectories(places.replaced("r1", "n1"));
        Files.createSymbolicLink(directory.resolve("www"), Files.createDirectory(store));
        Files.createSymbolicLink(directory.resolve("other"), dir.resolve("www"));
        Files.writeString(store.resolve("orders"), "paid");
        giveToProduct(store);
        assertThat(productReads(store.resolve("orders"))).isTrue();

        jobs.resume();

        assertThat(productReads(store.resolve("orders"))).isFalse();
        assertThat(productReads(dir.resolve("www/orders"))).isTrue();
    }

    @Test
    void aRestoreThatOutlivesItsAgentIsLockedOnlyAtItsEnd() throws IOException, InterruptedException {
        Files.writeString(dir.resolve("restore.sh"), KEEPS_IN_THE_WEB_ROOT + """
                touch waiting; until [ -e go ]; do sleep 0.05; done; cp orders "$store/late"
                """);
        jobs.run(step("restore").setBack(true).build());
        await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(dir.resolve("www/waiting")));
        scene.close();

        scene.jobs().resume();
        Files.createFile(dir.resolve("www/go"));

        await().atMost(Duration.ofSeconds(60)).until(() -> !scene.results.isEmpty());
        assertThat(scene.results.get(0).getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(productReads(store.resolve("late"))).isFalse();
    }

    private void giveToProduct(Path tree) throws IOException {
        if (scene.user.ids().isPresent()) {
            FileTrees.own(
                    tree, scene.user.ids().get().uid(), scene.user.ids().get().gid());
        }
    }

    private boolean productReads(Path file) throws IOException, InterruptedException {
        return asProduct("cat", file.toString());
    }

    private boolean asProduct(String... words) throws IOException, InterruptedException {
        CommandLine command = new CommandLine(List.of(words), Map.of(), Optional.empty(), Optional.empty(), scene.user);
        return CommandRunner.run(command, Duration.ofSeconds(60)).exit() == 0;
    }

    private StepResult restore(String script) throws IOException {
        Files.writeString(dir.resolve("restore.sh"), script);
        return run(step("restore").setBack(true));
    }

    private RunStep.Builder step(String phase) {
        RunStep.Builder step = scene.order(phase).toBuilder();
        step.getIdBuilder().setAttempt(scene.results.size() + 1);
        return step;
    }

    private StepResult run(RunStep.Builder step) {
        int index = scene.results.size();
        jobs.run(step.build());
        await().atMost(Duration.ofSeconds(60)).until(() -> scene.results.size() > index);
        return scene.results.get(index);
    }
}

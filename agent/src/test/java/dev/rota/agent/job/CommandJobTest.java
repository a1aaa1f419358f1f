package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.StepMeasurements;
import dev.rota.internal.CommandDefinition;
import dev.rota.internal.ProcessTable;
import dev.rota.wire.agent.v1.CommandOrder;
import dev.rota.wire.agent.v1.EndWait;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of the agent's configuration as jobs. */
class CommandJobTest {
    private final Scene scene;

    CommandJobTest(@TempDir Path directory) {
        scene = new Scene(directory, "- run: [\"true\"]\n");
    }

    @AfterEach
    void stop() {
        scene.close();
    }

    private void define(String script, Duration limit, boolean repeatable) {
        scene.commands = Map.of(
                "vacuum",
                new CommandDefinition(
                        List.of("sh", "-c", "cd \"$0\"; " + script, scene.root.toString()), limit, repeatable, ""));
    }

    private RunStep order(String name, String run) {
        return scene.order("run").toBuilder()
                .setCommand(CommandOrder.newBuilder()
                        .setName(name)
                        .setCluster("chat")
                        .setRun(run))
                .build();
    }

    private StepResult result() {
        await().atMost(Duration.ofSeconds(30)).until(() -> !scene.results.isEmpty());
        return scene.results.get(0);
    }

    @Test
    void itGetsItsValuesAndRunsOnce() throws IOException {
        define("echo $ROTA_RUN $ROTA_CLUSTER $ROTA_NODE | tee -a count", Duration.ofMinutes(1), false);
        JobManager jobs = scene.jobs();

        jobs.run(order("vacuum", "sunday-1"));
        assertThat(result().getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        jobs.run(order("vacuum", "sunday-1"));

        await().until(() -> scene.results.size() == 2);
        assertThat(scene.lines("count")).containsExactly("sunday-1 chat n1");
        assertThat(scene.progress).anyMatch(progress -> progress.getOutput().contains("sunday-1 chat n1"));
    }

    @ParameterizedTest
    @CsvSource({"exit 3, FAILED", "sleep 60, TIMED_OUT"})
    void itFailsOrRunsOutOfTime(String script, String outcome) throws IOException {
        define(script, Duration.ofSeconds(script.startsWith("sleep") ? 1 : 60), false);

        scene.jobs().run(order("vacuum", "sunday-1"));

        assertThat(result().getOutcome().name()).isEqualTo("STEP_OUTCOME_" + outcome);
    }

    @ParameterizedTest
    @CsvSource({"other, sunday-1, NO_PHASE", "vacuum, $(reboot), BAD_REQUEST", "vacuum, -rf, BAD_REQUEST"})
    void onlyTheConfigurationSaysWhatRuns(String name, String run, String code) throws IOException {
        define("echo ran >> count", Duration.ofMinutes(1), false);

        scene.jobs().run(order(name, run));

        assertThat(result().getCode()).isEqualTo(code);
        assertThat(scene.lines("count")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, COMMAND_LOST, 0", "true, '', 1"})
    void afterARebootItIsRepeatedOnlyIfThatIsAllowed(boolean repeatable, String code, int runs) throws IOException {
        define("echo ran >> count", Duration.ofMinutes(1), repeatable);
        JobDirectory directory = new JobDirectory(scene.jobPath().resolveSibling("n1.run.1"));
        directory.create(order("vacuum", "sunday-1"));
        Instant now = Instant.now();
        directory.save(new JobState.Working(0, 0, now, "an earlier boot", StepMeasurements.begin(now)));

        scene.jobs().resume();

        assertThat(result().getCode()).isEqualTo(code);
        assertThat(scene.lines("count")).hasSize(runs);
    }

    @Test
    void itReadsTheResultsOfTheSteps() throws IOException {
        define("cat > report", Duration.ofMinutes(1), false);
        RunStep.Builder order = order("vacuum", "sunday-1").toBuilder();
        order.getCommandBuilder().setInput("1\tdone\t$(any) text\n");

        scene.jobs().run(order.build());

        assertThat(result().getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(scene.lines("report")).containsExactly("1\tdone\t$(any) text");
    }

    @Test
    void anAbortEndsItWithItsDescendantsAlsoAfterARestart() throws IOException {
        define(
                "trap 'echo cleaned >> pids; exit 0' TERM; setsid sleep 600 & echo $! >> pids; (sleep 600 & echo $! >> pids); wait",
                Duration.ofMinutes(10),
                true);
        RunStep order = order("vacuum", "sunday-1");
        JobManager first = scene.jobs();
        first.run(order);
        await().until(() -> scene.lines("pids").size() == 2);
        List<Long> pids = scene.lines("pids").stream().map(Long::valueOf).toList();
        first.close();
        JobManager second = scene.jobs();
        second.resume();

        second.endWait(EndWait.newBuilder()
                .setId(order.getId())
                .setTerm(order.getTerm())
                .build());

        assertThat(result().getCode()).isEqualTo("ABORTED");
        assertThat(pids).noneMatch(ProcessTable::runs);
        assertThat(scene.lines("pids")).endsWith("cleaned");
    }

    @Test
    void anAbortLetsTheCommandOfATurnFinish() throws IOException {
        define("until [ -e go ]; do sleep 0.05; done; echo working; sleep 0.2", Duration.ofMinutes(1), false);
        RunStep.Builder order = order("vacuum", "sunday-1").toBuilder();
        order.getIdBuilder().setPhase("before-turn");
        JobManager jobs = scene.jobs();
        jobs.run(order.build());

        jobs.endWait(EndWait.newBuilder()
                .setId(order.getId())
                .setTerm(order.getTerm())
                .build());
        Files.createFile(scene.root.resolve("go"));

        assertThat(result().getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
    }

    @Test
    void aRestartedAgentWaitsForTheRunningCommand() throws IOException {
        define("echo ran >> count; until [ -e go ]; do sleep 0.1; done", Duration.ofMinutes(1), false);
        JobManager first = scene.jobs();
        first.run(order("vacuum", "sunday-1"));
        await().until(() -> !scene.lines("count").isEmpty());
        first.close();

        scene.jobs().resume();
        Files.createFile(scene.root.resolve("go"));

        assertThat(result().getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(scene.lines("count")).hasSize(1);
    }
}

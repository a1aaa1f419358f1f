package dev.rota.cli.command.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.Golden;
import dev.rota.cli.RunSamples;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.cli.command.console.Terminal;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.HttpCheck;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.Script;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptCheck;
import dev.rota.wire.operator.v1.ScriptCommand;
import dev.rota.wire.operator.v1.ScriptStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunTest {
    private static final String SUNDAY = """
            name: sunday
            in-window: night
            at-close: rollback
            steps:
              - announce: Maintenance of chat begins
              - upgrade: {cluster: chat, to: 24.02, retries: 2, on-failure: rollback-node, canary: [n3], allow-downgrade: true}
                only-if: {command: disks-empty}
              - title: The balancer sees all nodes
                check: {http: "https://lb.example.org/chat", status: [200, 300..302], contains: 3 up, within: 5m}
              - reload: {cluster: chat, modules: [mod_motd, mod_ping], from: 24.02.1}
              - restart: {cluster: files, mode: full-stop, max-unavailable: 30%}
                on-failure: continue
              - wait: 10m
              - manual: Tell the helpdesk
            """;

    @TempDir
    private Path directory;

    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("sunday.yaml"), text).toString();
    }

    private Result run(String text, String... more) throws IOException {
        return rota.line("run " + file(text), more);
    }

    private String told(Result result) {
        return result.err().replace(directory + "/", "");
    }

    @Test
    void aScriptIsSentAsItStandsInTheFile() throws IOException {
        Result result = run(SUNDAY);

        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .isEqualTo("run sunday-3: running, 1 of 4 steps finished\nfollow it with: rota run watch sunday-3\n");
        ScriptCheck balancer = ScriptCheck.newBuilder()
                .setHttp(HttpCheck.newBuilder()
                        .setUrl("https://lb.example.org/chat")
                        .addStatus("200")
                        .addStatus("300..302")
                        .setContains("3 up"))
                .setWithinMs(300_000)
                .build();
        assertThat(rota.operator.request(RunScriptRequest.class))
                .isEqualTo(RunScriptRequest.newBuilder()
                        .setRequestId("request-1")
                        .setScript(Script.newBuilder()
                                .setName("sunday")
                                .setInWindow("night")
                                .setAtClose("rollback")
                                .addSteps(ScriptStep.newBuilder().setAnnounce("Maintenance of chat begins"))
                                .addSteps(ScriptStep.newBuilder()
                                        .setOperation(plan("chat")
                                                .setTo("24.02")
                                                .setAllowDowngrade(true)
                                                .addCanaries("n3")
                                                .setFailure(FailurePolicy.newBuilder()
                                                        .setRetries(2)
                                                        .setThen("rollback-node")))
                                        .setOnlyIf(ScriptCheck.newBuilder().setCommand("disks-empty")))
                                .addSteps(ScriptStep.newBuilder()
                                        .setTitle("The balancer sees all nodes")
                                        .setCheck(balancer))
                                .addSteps(ScriptStep.newBuilder()
                                        .setOperation(CreatePlanRequest.newBuilder()
                                                .setCluster("chat")
                                                .setReload(ModuleChoice.newBuilder()
                                                        .addNames("mod_motd")
                                                        .addNames("mod_ping")
                                                        .setRelease("24.02.1"))))
                                .addSteps(ScriptStep.newBuilder()
                                        .setOperation(plan("files")
                                                .setRestart(true)
                                                .setMode("full-stop")
                                                .setMaxUnavailable(1)
                                                .setMaxUnavailablePercent(30))
                                        .setGoOn(true))
                                .addSteps(ScriptStep.newBuilder().setWaitMs(600_000))
                                .addSteps(ScriptStep.newBuilder().setManual("Tell the helpdesk")))
                        .build());
    }

    private static CreatePlanRequest.Builder plan(String cluster) {
        return CreatePlanRequest.newBuilder().setCluster(cluster);
    }

    @Test
    void theExampleOfTheDocumentationCanBeRead() throws IOException {
        String page = Files.readString(Path.of("../deploy/doc/how-to/scripts.md"));
        int begin = page.lastIndexOf("# script\n");

        Result result = run(page.substring(begin, page.indexOf("```", begin)), "--once", "2026-03-01");

        assertThat(result.err()).isEmpty();
        assertThat(rota.operator.request(RunScriptRequest.class).getScript().getStepsCount())
                .isEqualTo(8);
        assertThat(rota.operator.request(RunScriptRequest.class).getOnce()).isEqualTo("2026-03-01");
    }

    @Test
    void commandsAndFinallyAreRead() throws IOException {

        Result result = run("""
        name: sunday
        in-window: sunday
        repeat: TRUE
        steps:
          - run: {command: vacuum, undo: back, cluster: chat, nodes: "n1, n2", exclude: [n3]}
          - upgrade: {cluster: chat, to: latest, defer-finalize: FALSE}
        finally:
          - run: {command: report}
        """, "--check");

        assertThat(result.err()).isEmpty();
        var script = rota.operator.request(RunScriptRequest.class).getScript();
        assertThat(script.getRepeat()).isTrue();
        assertThat(script.getSteps(0).getRun())
                .isEqualTo(ScriptCommand.newBuilder()
                        .setCommand("vacuum")
                        .setUndo("back")
                        .setCluster("chat")
                        .addNodes("n1")
                        .addNodes("n2")
                        .addExclude("n3")
                        .build());
        assertThat(script.getSteps(1).getOperation().hasDeferFinalize()).isTrue();
        assertThat(script.getSteps(1).getOperation().getDeferFinalize()).isFalse();
        assertThat(script.getFinallySteps(0).getRun().getCommand()).isEqualTo("report");
    }

    @Test
    void aToleratedFailureIsNotShownAsAPlainSuccess() {
        var run = RunSamples.succeeded().toBuilder()
                .addFailures("step 3 (check command backup-fresh) failed: exit status 1");
        run.getStepsBuilder(0).setUndo("done");
        run.getStepsBuilder(2).setState("failed").setSaid("exit status 1");
        run.getStepsBuilder(3).setInFinally(true);
        rota.operator.run(run.build());

        Golden.check("run-with-failure", rota.line("run show sunday").out());
    }

    @Test
    void aCoordinatorThatCannotPrintAScriptLeavesNoEmptyFileUnnoticed() {
        Result result = rota.line("run show sunday --script");

        assertThat(rota.operator.request(ListRunsRequest.class).getTextOf()).isEqualTo("sunday");
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("too old");
        assertThat(result.exitCode()).isEqualTo(3);
    }

    @Test
    void aStandingScriptIsAcknowledgedWithItsWarnings() throws IOException {
        var answer = RunSamples.checked().toBuilder()
                .addWarnings(RunSamples.problem(1, "", "MANUAL_STEP", "the run will wait here", false));
        answer.getStandingBuilder().setName("sunday").setState("blocked").setSentence("run sunday-2 has failed");
        rota.operator.scriptAnswer(answer.build());

        Result result = run(SUNDAY);

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("warning", "[MANUAL_STEP]");
        Golden.check("run-standing", result.out());
    }

    @Test
    void aCheckShowsWhatEachStepWouldDo() throws IOException {
        Result result = run(SUNDAY, "--check");

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.request(RunScriptRequest.class).getCheck()).isTrue();
        Golden.check("run-check", result.out());
    }

    @Test
    void everythingThatIsWrongIsSaidWithItsPlace() throws IOException {
        rota.operator.scriptAnswer(ScriptAnswer.newBuilder()
                .addProblems(RunSamples.problem(0, "in-window", "NO_WINDOW", "there is no window 'nihgt'", false))
                .addProblems(RunSamples.problem(1, "upgrade.to", "NO_RELEASE", "there is no release 9.9", false))
                .addProblems(RunSamples.problem(2, "", "USAGE", "it does nothing that this coordinator knows", false))
                .build());

        Result result = run("""
                name: sunday
                in-window: nihgt
                steps:
                  - upgrade: {cluster: chat, to: 9.9}
                  - upgrade: {cluster: chat, max-unavailable: 0, retries: many, stabel: 2m}
                  - restart: {cluster: chat, max-unavailable: 0}
                  - check: {comand: backup}
                  - patch: {cluster: chat}
                  - {announce: a, manual: b}
                  - wait: soon
                """);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(rota.operator.request(RunScriptRequest.class).getCheck())
                .as("nothing may begin")
                .isTrue();
        Golden.check("run-problems", told(result));
    }

    @Test
    void anInvalidOptionIsReportedAtItsKey() throws IOException {
        rota.operator.scriptAnswer(ScriptAnswer.getDefaultInstance());

        Result result = run("""
                name: sunday
                steps:
                  - upgrade: {cluster: chat, to: 2.0, nodes: [a, a]}
                  - upgrade: {cluster: chat, to: 2.0, mixed-limit: 1s}
                  - upgrade: {cluster: chat, to: 2.0, failed-probes: -1}
                  - restart: {cluster: chat, exclude: [a, a]}
                  - restart: {cluster: chat, min-serving: 0}
                  - restart: {cluster: chat, no-canary: true, canary: 1}
                  - restart: {cluster: chat, canary: 0}
                  - restart: {cluster: chat, canary: [a, a]}
                  - restart: {cluster: chat, pause-after: canary}
                  - patch: {cluster: chat, retries: 99}
                  - patch: {cluster: chat, retry-backoff: 1h}
                  - reload: {cluster: chat, modules: [a, a]}
                  - restart: {cluster: chat, mode: fast}
                """);

        assertThat(result.exitCode()).isEqualTo(2);
        Golden.check("run-option-problems", told(result));
    }

    @Test
    void whatIsNoYamlIsSaidWithItsPlaceAndNobodyIsAsked() throws IOException {
        Result result = run("name: [sunday");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(told(result)).startsWith("rota: ").contains("sunday.yaml:1:");
        assertThat(rota.line("run nowhere.yaml").err()).startsWith("rota: nowhere.yaml does not exist\n");
        assertThat(rota.operator.requests()).isEmpty();
    }

    @Test
    void theExitCodeTellsAWrongScriptFromOneThatCannotBeRunNow() throws IOException {
        rota.operator.scriptAnswer(ScriptAnswer.newBuilder()
                .addProblems(
                        RunSamples.problem(2, "upgrade.cluster", "CLUSTER_BUSY", "rollout chat-6 is running", true))
                .build());
        assertThat(run(SUNDAY).exitCode()).isEqualTo(3);

        rota.operator.scriptAnswer(ScriptAnswer.newBuilder()
                .addProblems(RunSamples.problem(0, "in-window", "OUTSIDE_WINDOW", "it would have to wait", true))
                .build());
        Result result = run(SUNDAY, "--no-wait");
        assertThat(result.exitCode()).isEqualTo(9);
        assertThat(told(result)).isEqualTo("""
                        sunday.yaml:2:1: it would have to wait [OUTSIDE_WINDOW]
                        rota: 1 problem; nothing was started
                        """);
    }

    @Test
    void problemsAreADocumentForPrograms() throws IOException {
        rota.operator.scriptAnswer(ScriptAnswer.newBuilder()
                .addProblems(RunSamples.problem(2, "upgrade.to", "NO_RELEASE", "there is no release 24.02", false))
                .build());

        Result result = run(SUNDAY, "--output", "json");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).contains("\"code\": \"NO_RELEASE\"", "\"line\": 6", "\"column\": 30");
    }

    @Test
    void aRunIsFollowedWithItsRolloutsUntilItNeedsAnOperator() throws IOException {
        rota.operator.scriptAnswer(
                RunSamples.checked().toBuilder().setRun(RunSamples.waiting()).build());
        rota.operator.watchRunStays(
                RunSamples.waiting(), RunSamples.upgrading(), RunSamples.upgrading(), RunSamples.stopped());

        Result result = run(SUNDAY, "--wait");

        assertThat(result.exitCode()).isEqualTo(7);
        assertThat(rota.operator.request(GetRunRequest.class).getRun()).isEqualTo("sunday-3");
        Golden.check("run-stopped", result.out());
    }

    @Test
    void aRunThatSucceedsIsSummedUp() {
        rota.operator.watchRunStays(RunSamples.upgrading(), RunSamples.succeeded());

        Result result = rota.line("run watch sunday");

        assertThat(result.exitCode()).isZero();
        Golden.check("run-succeeded", result.out());
    }

    @Test
    void everyStateIsADocumentForPrograms() {
        rota.operator.watchRunStays(RunSamples.upgrading(), RunSamples.stopped());

        Result result = rota.line("run watch sunday --output json");

        assertThat(result.exitCode()).isEqualTo(7);
        assertThat(result.lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("{\"id\":\"sunday-3\"") && line.endsWith("}"));
    }

    @Test
    void anOperatorSeesTheStepsAndTheRolloutInProgress() {
        rota.terminal = new Terminal(true, 100, 40);
        rota.operator.run(RunSamples.stopped());
        rota.operator.watchRunStays(RunSamples.upgrading());

        assertThat(rota.line("run watch sunday --color never").out())
                .contains("run sunday-3  stopped", "steps 2/4", "rota run abort sunday");
    }

    @Test
    void runsAreListedAndToldWhatToDo() {
        Golden.check("runs", rota.line("run").out());
        assertThat(rota.line("run list sunday").exitCode()).isZero();

        rota.operator.run(RunSamples.succeeded());
        Result confirmed = rota.line("run confirm sunday");

        assertThat(confirmed.out()).startsWith("run sunday-3: succeeded, 4 of 4 steps finished\n");
        assertThat(rota.operator.request(ControlRunRequest.class).getControl())
                .isEqualTo(RunControl.RUN_CONTROL_CONFIRM);
        assertThat(rota.line("run abort sunday").exitCode()).isZero();
    }

    @Test
    void optionsThatDoNotFitAreRefused() throws IOException {
        assertThat(rota.line("run --wait").exitCode()).isEqualTo(2);
        assertThat(run(SUNDAY, "--check", "--wait").exitCode()).isEqualTo(2);
        assertThat(rota.operator.requests()).isEmpty();
    }
}

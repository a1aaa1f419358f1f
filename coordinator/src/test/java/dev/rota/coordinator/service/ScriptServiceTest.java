package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.grpc.operator.OperatorHarness;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.ScriptRequests;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.HttpCheck;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunProgress;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.Script;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptCheck;
import dev.rota.wire.operator.v1.ScriptStep;
import dev.rota.wire.operator.v1.Window;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators may ask about scripts, and what they are told. Nothing is carried out here but what people do. */
final class ScriptServiceTest {
    private static final Script TWO = Script.newBuilder()
            .setName("sunday")
            .addSteps(ScriptStep.newBuilder().setManual("look around"))
            .addSteps(ScriptStep.newBuilder().setTitle("Tidy up").setManual("throw the old disks away"))
            .build();

    private OperatorHarness operators;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        operators = new OperatorHarness(directory);
    }

    @AfterEach
    void stop() throws Exception {
        operators.close();
    }

    private ScriptAnswer run(String id, Script script) {
        return operators
                .stub()
                .runScript(RunScriptRequest.newBuilder()
                        .setRequestId(id)
                        .setScript(script)
                        .build());
    }

    private Run control(String id, String run, RunControl control) {
        return operators
                .stub()
                .controlRun(ControlRunRequest.newBuilder()
                        .setRequestId(id)
                        .setRun(run)
                        .setControl(control)
                        .build());
    }

    private static List<String> problems(ScriptAnswer answer) {
        return answer.getProblemsList().stream()
                .map(p -> p.getStep() + " " + p.getKey() + " " + p.getCode())
                .toList();
    }

    @Test
    void anOperatorIsInformedWhatToDoAndConfirmsIt() {
        Run begun = run("q1", TWO).getRun();

        assertThat(begun.getId()).isEqualTo("sunday-1");
        assertThat(begun.getState()).isEqualTo("held");
        assertThat(begun.getHold().getCode()).isEqualTo("MANUAL_STEP");
        assertThat(begun.getHold().getSentence())
                .isEqualTo("step 1 of 2 (manual: look around) is a manual step: look around");
        assertThat(begun.getHold().getAnswersList())
                .extracting(Answer::getCommand)
                .containsExactly("rota run confirm sunday", "rota run abort sunday");
        assertThat(begun.getHold().getAnswersList())
                .extracting(Answer::getRunControl)
                .containsExactly(RunControl.RUN_CONTROL_CONFIRM, RunControl.RUN_CONTROL_ABORT);

        Run second = control("q2", "sunday", RunControl.RUN_CONTROL_CONFIRM);
        assertThat(second.getStepsList()).extracting(RunProgress::getState).containsExactly("done", "held");
        assertThat(second.getSteps(0).getSaid()).isEqualTo("confirmed by ada");
        assertThat(control("q2", "sunday", RunControl.RUN_CONTROL_CONFIRM)).isEqualTo(second);
        assertThat(control("q3", "sunday-1", RunControl.RUN_CONTROL_CONFIRM).getState())
                .isEqualTo("succeeded");
        assertThatThrownBy(() -> control("q4", "sunday", RunControl.RUN_CONTROL_CONFIRM))
                .hasMessageContaining("run sunday-1 has ended");
    }

    @Test
    void whoWatchesSeesEveryStateUntilTheEnd() {
        run("q1", TWO);
        Iterator<Run> seen = operators
                .stub()
                .watchRun(GetRunRequest.newBuilder().setRun("sunday").build());

        assertThat(seen.next().getStepsDone()).isZero();
        control("q2", "sunday", RunControl.RUN_CONTROL_CONFIRM);
        assertThat(seen.next().getStepsDone()).isEqualTo(1);
        control("q3", "sunday", RunControl.RUN_CONTROL_ABORT);
        assertThat(seen.next())
                .as("the aborted step is not finished")
                .returns("aborted", Run::getState)
                .returns(1, Run::getStepsDone);
        assertThat(seen.hasNext()).isFalse();
    }

    @Test
    void aRunThatNeedsAnOperatorIsInTheStatusAndExplainedAndFoundByTheDoctor() {
        run("q1", TWO);

        assertThat(operators
                        .stub()
                        .getStatus(GetStatusRequest.getDefaultInstance())
                        .getRunsList())
                .extracting(r -> r.getId() + " " + r.getState() + " " + r.getStepsCount())
                .containsExactly("sunday-1 held 0");
        Explanation why = operators
                .stub()
                .explain(ExplainRequest.newBuilder().setSubject("sunday").build());
        assertThat(why.getSubject()).isEqualTo("sunday-1");
        assertThat(why.getWaitingFor()).startsWith("step 1 of 2");
        Diagnosis found = operators.stub().diagnose(DiagnoseRequest.getDefaultInstance());
        assertThat(found.getProblemsList())
                .anySatisfy(p -> assertThat(p.getAdvice()).isEqualTo("when it is done: rota run confirm sunday"));
        assertThat(operators
                        .stub()
                        .listRuns(ListRunsRequest.newBuilder().setName("monday").build())
                        .getRunsList())
                .isEmpty();
        assertThatThrownBy(() -> operators
                        .stub()
                        .getRun(GetRunRequest.newBuilder().setRun("monday").build()))
                .hasMessageContaining("there is no run 'monday'; see 'rota run list'");
    }

    @Test
    void everythingThatIsWrongIsSaidAtOnceAndNothingBegins() {
        ScriptCheck noAddress = ScriptCheck.newBuilder()
                .setHttp(HttpCheck.newBuilder().setUrl("ftp://example.org"))
                .build();
        ScriptAnswer answer = run(
                "q1",
                Script.newBuilder()
                        .setName("no name")
                        .setInWindow("night")
                        .addSteps(ScriptStep.newBuilder()
                                .setOperation(CreatePlanRequest.newBuilder()
                                        .setCluster("chat")
                                        .setTo("2.0")))
                        .addSteps(ScriptStep.newBuilder().setCheck(noAddress))
                        .addSteps(ScriptStep.newBuilder().setOnlyIf(noAddress).setAnnounce(" "))
                        .addSteps(ScriptStep.newBuilder().setWaitMs(10))
                        .addSteps(ScriptStep.newBuilder()
                                .setOperation(CreatePlanRequest.newBuilder()
                                        .setCluster("chat")
                                        .setRestart(true)
                                        .setInWindow("day")))
                        .addSteps(ScriptStep.newBuilder()
                                .setCheck(ScriptCheck.newBuilder().setCommand("backup")))
                        .addSteps(ScriptStep.getDefaultInstance())
                        .build());

        assertThat(problems(answer))
                .containsExactlyInAnyOrder(
                        "0 name USAGE",
                        "0 in-window NO_WINDOW",
                        "1 upgrade.cluster NO_CLUSTER",
                        "2 check USAGE",
                        "3 only-if USAGE",
                        "3 announce USAGE",
                        "4 wait USAGE",
                        "5 restart USAGE",
                        "6 check.command NO_COMMAND",
                        "7  USAGE");
        assertThat(answer.hasRun()).isFalse();
        assertThat(operators
                        .stub()
                        .listRuns(ListRunsRequest.getDefaultInstance())
                        .getRunsList())
                .isEmpty();
    }

    @Test
    void aScriptHasBounds() {
        Script.Builder many = TWO.toBuilder();
        for (int i = 0; i < 99; i++) {
            many.addSteps(TWO.getSteps(0));
        }
        assertThat(problems(run("q1", many.build()))).containsExactly("0 steps USAGE");
        assertThat(problems(run("q2", TWO.toBuilder().clearSteps().build()))).containsExactly("0 steps USAGE");
        ScriptStep text = ScriptStep.newBuilder().setManual("x".repeat(2000)).build();
        Script.Builder much = TWO.toBuilder();
        for (int i = 0; i < 40; i++) {
            much.addSteps(text);
        }
        assertThat(run("q3", much.build()).getProblemsList())
                .singleElement()
                .satisfies(
                        p -> assertThat(p.getSentence()).startsWith("the script is too large: expected at most 64KB"));
        assertThat(problems(run(
                        "q4",
                        TWO.toBuilder()
                                .addSteps(ScriptStep.newBuilder().setManual("x".repeat(2001)))
                                .build())))
                .containsExactly("3 manual USAGE");
    }

    @Test
    void viewersMayHaveAScriptCheckedAndNoMore() {
        operators.caller(new Identity.Operator("eve", Role.VIEWER));

        ScriptAnswer answer = operators
                .stub()
                .runScript(RunScriptRequest.newBuilder()
                        .setRequestId("q1")
                        .setScript(TWO)
                        .setCheck(true)
                        .build());
        assertThat(answer.getStepsList())
                .extracting(s -> s.getNumber() + " " + s.getTitle())
                .containsExactly("1 manual: look around", "2 Tidy up");
        assertThat(answer.hasRun()).isFalse();
        assertThatThrownBy(() -> run("q2", TWO)).hasMessageContaining("PERMISSION_DENIED");
        assertThatThrownBy(() -> control("q3", "sunday", RunControl.RUN_CONTROL_ABORT))
                .hasMessageContaining("PERMISSION_DENIED");
    }

    @Test
    void whoWouldRatherNotWaitIsInformedThatARunInProgressDoes() {
        LocalDateTime opens = LocalDateTime.now(ZoneOffset.UTC).plusDays(2).truncatedTo(ChronoUnit.HOURS);
        operators
                .stub()
                .addWindow(AddWindowRequest.newBuilder()
                        .setRequestId("w")
                        .setWindow(Window.newBuilder()
                                .setName("night")
                                .setZone("UTC")
                                .setStart(opens.toString())
                                .setDurationMs(3_600_000))
                        .build());
        Script script = TWO.toBuilder().setInWindow("night").build();
        assertThat(run("q1", script).getRun().getState()).isEqualTo("waiting");

        ScriptAnswer answer = operators
                .stub()
                .runScript(RunScriptRequest.newBuilder()
                        .setRequestId("q2")
                        .setScript(script)
                        .setNoWait(true)
                        .build());

        assertThat(problems(answer)).containsExactly("0 in-window OUTSIDE_WINDOW");
        assertThat(answer.getProblems(0).getSentence())
                .isEqualTo("run sunday-1 is in progress but waiting: window night is closed; it resumes at "
                        + opens.toInstant(ZoneOffset.UTC));
    }

    @Test
    void onlySoManyRunsMayBeUnfinished() {
        for (int i = 0; i < 20; i++) {
            run("q" + i, TWO.toBuilder().setName("script-" + i).build());
        }

        assertThatThrownBy(() -> run("q20", TWO))
                .hasMessageContaining("20 runs have not ended; 'rota run list' shows them");
    }

    @Test
    void whatCannotRepeatOrCleanUpIsRefusedAtItsStep() {
        Script.Builder script = TWO.toBuilder().setRepeat(true);
        script.addStepsBuilder().getRunBuilder().setCommand("rm -rf /");
        script.addStepsBuilder().getRunBuilder().setCommand("vacuum").addNodes("n1");
        script.addFinallyStepsBuilder().setManual("look");
        script.addFinallyStepsBuilder().getRunBuilder().setCommand("report").setUndo("retract");
        script.addFinallyStepsBuilder().getRunBuilder().setCommand("report");
        ScriptRequests read = ScriptRequests.read(script.build());

        assertThat(read.problems())
                .map(p -> p.step() + " " + p.key())
                .containsExactly("0 repeat", "3 run", "4 run", "5 manual", "6 run");
        assertThat(read.script().finallySteps()).hasSize(1);
    }
}

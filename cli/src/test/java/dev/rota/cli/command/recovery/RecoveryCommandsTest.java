package dev.rota.cli.command.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.rota.cli.Golden;
import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.console.Input;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FollowRemedyRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Obstacle;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Precondition;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.RemediesGrpc;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryCommandsTest {
    private static final Remedy RETRY = remedy("retry", "retry the step", control("RETRY"))
            .setPrecondition(Precondition.newBuilder().setCode("STEP_FAILED").setSentence("fix the cause on n2"))
            .setCommand("rota rollouts retry chat-7")
            .build();
    private static final Remedy UNDO = remedy("rollback-all", "roll n2 and n1 back to 23.10", control("ROLLBACK_ALL"))
            .setCommand("rota rollouts rollback chat-7 --all")
            .build();
    private static final Remedy RESTORE = remedy(
                    "restore",
                    "abort chat-7 and roll back to 23.10 with the backups",
                    control("ABORT"),
                    RemedyStep.newBuilder()
                            .setPlan(CreatePlanRequest.newBuilder()
                                    .setCluster("chat")
                                    .setRollbackOf("chat-7")
                                    .setAcceptLoss(true)))
            .setKeeps("the data of the backups")
            .setLoses("what was written to chat since 2026-03-01T11:00:00Z")
            .setDowntime("full-stop")
            .setCommand("rota rollback chat --accept-loss")
            .build();
    private static final Remedy PAUSE =
            remedy("halt", "pause chat-7", control("PAUSE")).setPartial(true).build();
    private static final Recovery DONE = Recovery.newBuilder()
            .setCluster("chat")
            .setService("serving")
            .setImpact("the service is up: 3 of 3 nodes in service")
            .setUpgrade("chat-7")
            .setPreviousRelease("23.10")
            .setRolledBack(true)
            .build();

    private final Coordinator remedies = new Coordinator();
    private final Harness rota = new Harness(remedies);

    @AfterEach
    void close() {
        rota.close();
    }

    @Test
    void aRollbackExitsWithZeroOnceTheOldReleaseServes() {
        rota.operator.recoveries(trouble(UNDO), DONE);
        rota.operator.rollout(in("rolled-back"));

        assertThat(rota.line("rollback chat --yes").exitCode()).isZero();
        assertThat(rota.line("rollback chat --yes").exitCode()).isZero();
        assertThat(changes()).containsExactly("ROLLBACK_ALL");
    }

    @Test
    void aRollbackWhoseNodesFailTheirSmokeTestsNeedsAnOperator() {
        rota.operator.recoveries(
                trouble(UNDO),
                DONE.toBuilder().setService("degraded").addFailingNodes("n1").build());
        rota.operator.rollout(in("rolled-back"));

        assertThat(rota.line("rollback chat --yes").exitCode()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({
        "rollback chat --yes, 3",
        "rollback chat --accept-loss, 2",
        "rollback chat --accept-loss --yes --dry-run, 0",
        "recover chat, 7",
        "recover chat --yes, 2",
        "recover chat --choose restore --yes, 3",
        "recover chat --choose restore --accept-loss, 2",
        "recover chat --choose finish --yes, 3"
    })
    void nothingChangesWithoutConsent(String command, int exitCode) {
        rota.operator.recoveries(trouble(RESTORE));

        assertThat(rota.line(command).exitCode()).isEqualTo(exitCode);
        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "rollback chat --yes, 3",
        "rollback chat --yes --to 23.04, 3",
        "rollback chat --yes --to 23.10, 0",
        "rollback chat --yes --of chat-7, 0",
        "rollback chat --yes --of chat-7 --to 23.10, 2"
    })
    void afterAReloadADowngradeMustBeNamed(String command, int exitCode) {
        rota.operator.recoveries(
                trouble(UNDO).toBuilder().setLaterChange("chat-8").build(), DONE);
        rota.operator.rollout(in("rolled-back"));

        assertThat(rota.line(command).exitCode()).isEqualTo(exitCode);
        assertThat(changes()).hasSize(exitCode == 0 ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"--yes, 3, 0", "--of chat-8, 2, 0", "--dry-run, 0, 0", "--of chat-8 --yes, 0, 1"})
    void aReloadIsUndoneOnlyIfItIsNamed(String options, int exitCode, int changes) {
        Recovery reloaded =
                trouble(RESTORE).toBuilder().setLaterChange("chat-8").build();
        rota.operator.recoveries(
                reloaded.toBuilder().setUndo(UNDO).build(),
                reloaded.toBuilder().setService("serving").setUndone(true).build());
        rota.operator.rollout(in("rolled-back"));

        assertThat(rota.line("rollback chat " + options).exitCode()).isEqualTo(exitCode);
        assertThat(changes()).hasSize(changes);
    }

    @Test
    void aSecondaryRemedyIsListedOnlyOnRequest() {
        rota.operator.recoveries(
                trouble(RETRY, UNDO.toBuilder().setSecondary(true).build()));

        assertThat(rota.line("recover chat").out())
                .contains(RETRY.getCommand(), "rota recover chat --all")
                .doesNotContain(UNDO.getCommand());
        assertThat(rota.line("recover chat --all").out()).contains(UNDO.getCommand());
        assertThat(rota.line("recover chat --output json").out()).contains(UNDO.getCommand());
    }

    @Test
    void aRunningUpgradeIsPausedAndEndedBeforeThePlan() {
        rota.operator.recoveries(trouble(PAUSE), trouble(RESTORE), DONE);
        rota.operator.rollout(in("succeeded"));

        Harness.Result result = rota.line("rollback chat --yes --accept-loss --output json");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(changes()).containsExactly("PAUSE", "ABORT", "plan");
        assertThat(result.lines()).allMatch(line -> line.startsWith("{") && line.endsWith("}"));
        assertThat(result.lines()).last().asString().contains("\"rolledBack\":true");
    }

    @Test
    void aRollbackThatAnotherOperatorAbortsIsNotStartedAgain() {
        rota.operator.recoveries(trouble(UNDO), trouble(RESTORE));
        rota.operator.rollout(in("aborted"));

        assertThat(rota.line("rollback chat --yes --accept-loss").exitCode()).isEqualTo(6);
        assertThat(changes()).containsExactly("ROLLBACK_ALL");
    }

    @Test
    void aHeldRollbackIsNeitherRetriedNorTurnedIntoALoss() {
        rota.operator.rollout(Samples.held());
        for (Remedy next : List.of(RETRY, RESTORE, UNDO)) {
            rota.operator.recoveries(trouble(UNDO), trouble(next));
            assertThat(rota.line("rollback chat --yes").exitCode()).isEqualTo(7);
        }
        assertThat(changes()).containsExactly("ROLLBACK_ALL", "ROLLBACK_ALL", "ROLLBACK_ALL");
    }

    @Test
    void withoutConsentToALossAHeldRollbackIsRetried() {
        rota.operator.recoveries(trouble(RESTORE, RETRY), DONE);
        rota.operator.rollout(in("rolled-back"));

        assertThat(rota.line("rollback chat --yes").exitCode()).isZero();
        assertThat(changes()).containsExactly("RETRY");
    }

    @Test
    void yesConfirmsNoManualStep() {
        rota.operator.recoveries(trouble(remedy("confirm", "continue", control("CONFIRM"))
                .setPrecondition(
                        Precondition.newBuilder().setCode("MANUAL_STEP").setSentence("do m1"))
                .build()));

        assertThat(rota.line("rollback chat --yes").exitCode()).isEqualTo(7);
        assertThat(changes()).isEmpty();
    }

    @Test
    void withoutAWayTheObstacleIsTheError() {
        rota.operator.recoveries(trouble().toBuilder()
                .addObstacles(Obstacle.newBuilder().setCode("NO_WAY_BACK").setSentence("24.02 is finalized"))
                .build());

        Harness.Result result = rota.line("rollback chat --yes --accept-loss");

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err()).contains("[NO_WAY_BACK]");
        assertThat(changes()).isEmpty();
    }

    @Test
    void theCoordinatorGetsTheRemedyAsItWasShown() {
        rota.operator.recoveries(trouble(RESTORE), DONE);
        rota.operator.rollout(in("succeeded"));
        typing("y");

        assertThat(rota.line("rollback chat --accept-loss").exitCode()).isZero();
        assertThat(remedies.taken).singleElement().satisfies(q -> {
            assertThat(q.getRemedy()).isEqualTo(RESTORE);
            assertThat(List.of(q.getAcceptLoss(), q.getAttended())).containsOnly(true);
        });
    }

    @Test
    void afterAChangeOfTheLeaderTheRollbackContinuesFromItsAdvice() {
        remedies.state = RemedyProgress.State.STATE_RUNNING;
        rota.operator.recoveries(trouble(UNDO), trouble(RESTORE), DONE);
        rota.operator.rollout(in("rolled-back"));

        assertThat(rota.line("rollback chat --yes --accept-loss").exitCode()).isZero();
        assertThat(changes()).containsExactly("ROLLBACK_ALL", "ABORT", "plan");
    }

    @ParameterizedTest
    @CsvSource({"y, 0, RESUME", "n, 3, ABORT"})
    void aRestoreAsksWhenItIsPrepared(String answer, int exitCode, String control) {
        Rollout.Builder prepared = in("paused").toBuilder();
        prepared.getHoldBuilder().setCode("RESTORE_PREPARED");
        rota.operator.recoveries(trouble(RESTORE.toBuilder().removeSteps(0).build()), DONE);
        rota.operator.plan(Plan.newBuilder().setId("p").addPausesBefore(1).build());
        rota.operator.rollout(prepared.build());
        rota.operator.watchStays(prepared.build());
        rota.operator.controlled(in(answer.equals("y") ? "succeeded" : "aborted"));
        typing(answer);

        Harness.Result result = rota.line("rollback chat --accept-loss");

        assertThat(result.exitCode()).as(result.err()).isEqualTo(exitCode);
        assertThat(rota.operator.request(CreatePlanRequest.class).getPauseWhenPrepared())
                .isTrue();
        assertThat(changes()).containsExactly("plan", "apply", control);
    }

    @Test
    void aRestoreWhosePlanDoesNotPauseAsksBeforeItBegins() {
        rota.operator.recoveries(trouble(RESTORE.toBuilder().removeSteps(0).build()));
        typing("n");

        assertThat(rota.line("rollback chat --accept-loss").exitCode()).isEqualTo(3);
        assertThat(changes()).containsExactly("plan");
    }

    @Test
    void theChosenRemedyIsExecutedWithItsReason() {
        RemedyStep.Builder accept = control("ACCEPT_MIGRATION");
        accept.getControlBuilder().setReason("TEXT");
        Recovery advice = trouble(
                RETRY,
                remedy("accept-migration", "continue", accept)
                        .setNeedsReason(true)
                        .build());
        rota.operator.recoveries(advice, DONE);
        rota.operator.rollout(in("succeeded"));
        typing("9\n2\nadded the column");

        assertThat(rota.line("recover chat").exitCode()).isZero();
        assertThat(remedies.taken.get(0).getReason()).isEqualTo("added the column");
    }

    @Test
    void theScreens() {
        rota.operator.recoveries(trouble(RETRY, UNDO, RESTORE));
        Golden.check("recover", rota.line("recover chat").out().stripTrailing() + "\n");

        rota.operator.status(Samples.status().toBuilder()
                .setClusters(
                        0,
                        Samples.status().getClusters(0).toBuilder()
                                .setRemedy(RESTORE)
                                .addProblems(Problem.newBuilder().setCode("STOPPED")))
                .build());
        assertThat(rota.line("status").out()).contains(RESTORE.getCommand(), "loses");
    }

    @Test
    void aWatchEndsWithTheCheckedAnswers() {
        Rollout.Builder advised = Samples.held().toBuilder();
        advised.getHoldBuilder().clearAnswers().addAnswersBuilder().setCommand(RESTORE.getCommand());
        remedies.started = Optional.of(Samples.started());
        rota.operator.rollout(advised.build());
        rota.operator.watchStays(Samples.held());
        rota.operator.recoveries(trouble(UNDO));

        assertThat(rota.line("rollback chat --yes").out()).contains(RESTORE.getCommand());
        assertThat(rota.operator.requests()).hasAtLeastOneElementOfType(GetRolloutRequest.class);
    }

    private List<String> changes() {
        Stream<Message> steps = remedies.taken.stream()
                .flatMap(q -> q.getRemedy().getStepsList().stream())
                .map(step -> step.hasPlan() ? step.getPlan() : step.getControl());
        return Stream.concat(steps, rota.operator.requests().stream())
                .flatMap(RecoveryCommandsTest::change)
                .toList();
    }

    private static Stream<String> change(Message request) {
        if (request instanceof ControlRolloutRequest control) {
            return Stream.of(control.getControl().name().replace("ROLLOUT_CONTROL_", ""));
        }
        return Stream.ofNullable(
                request instanceof CreatePlanRequest ? "plan" : request instanceof ApplyPlanRequest ? "apply" : null);
    }

    private void typing(String lines) {
        rota.input = new Input(new BufferedReader(new StringReader(lines + "\n")), true);
    }

    private static Rollout in(String state) {
        Rollout.Builder b = Samples.started().toBuilder().setState(state);
        return (state.matches("succeeded|aborted|rolled-back") ? b.setEndedAt(b.getStartedAt()) : b).build();
    }

    private static Recovery trouble(Remedy... remedies) {
        return DONE.toBuilder()
                .setRolledBack(false)
                .setService("degraded")
                .setImpact("the service is up: 2 of 3 nodes in service")
                .addProblems("rollout chat-7 is held: n2 failed to start")
                .addAllRemedies(List.of(remedies))
                .addAllRollbacks(List.of(remedies))
                .build();
    }

    private static Remedy.Builder remedy(String name, String effect, RemedyStep.Builder... steps) {
        Remedy.Builder b = Remedy.newBuilder()
                .setName(name)
                .setEffect(effect)
                .setKeeps("the current data")
                .setDowntime("none");
        Stream.of(steps).forEach(b::addSteps);
        return b;
    }

    private static RemedyStep.Builder control(String name) {
        return RemedyStep.newBuilder()
                .setControl(ControlRolloutRequest.newBuilder()
                        .setRollout("chat-7")
                        .setControl(RolloutControl.valueOf("ROLLOUT_CONTROL_" + name)));
    }

    /** Reports all steps at once, and then behaves like a new leader. */
    private final class Coordinator extends RemediesGrpc.RemediesImplBase {
        final List<TakeRemedyRequest> taken = new CopyOnWriteArrayList<>();
        Optional<Rollout> started = Optional.empty();
        RemedyProgress.State state = RemedyProgress.State.STATE_UNFINISHED;

        @Override
        public void takeRemedy(TakeRemedyRequest q, StreamObserver<RemedyProgress> observer) {
            taken.add(q);
            RemedyProgress.Builder progress = RemedyProgress.newBuilder().setState(state);
            for (RemedyStep step : q.getRemedy().getStepsList()) {
                if (step.getControl().getControl().name().matches(".*(PAUSE|ABORT)")) {
                    progress.addResultsBuilder().setStopping(in("aborted"));
                } else {
                    progress.addResultsBuilder().setWorking(started.orElse(rota.operator.rollout()));
                }
            }
            observer.onNext(progress.build());
            observer.onCompleted();
        }

        @Override
        public void followRemedy(FollowRemedyRequest q, StreamObserver<RemedyProgress> observer) {
            observer.onError(io.grpc.Status.NOT_FOUND.asRuntimeException());
        }
    }
}

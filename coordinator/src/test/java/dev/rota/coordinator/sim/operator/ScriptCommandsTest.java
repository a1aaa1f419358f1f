package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.StandingScript;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts with commands and standing scripts, line by line. The simulation's oracles apply too. */
class ScriptCommandsTest {
    private static final Set<Trait> PLAIN = EnumSet.of(Trait.THREE_COORDINATORS);

    private static Run run(Scripted s) {
        return s.world().committed().runs().named("nightly").orElseThrow();
    }

    private static StandingScript standing(Scripted s) {
        return Objects.requireNonNull(s.world().committed().runs().standing().get("nightly"));
    }

    private static String missed(Scripted s) {
        return standing(s).missed();
    }

    private static List<String> ran(Scripted s) {
        return s.world().commands().takeLog();
    }

    private static void awaitRun(Scripted s, Predicate<Run> holds) {
        assertThat(s.world()
                        .await(
                                900_000,
                                () -> s.world()
                                        .committed()
                                        .runs()
                                        .named("nightly")
                                        .filter(holds)
                                        .isPresent()))
                .as(() -> s.output("rota why nightly"))
                .isTrue();
    }

    private static boolean stopped(Run run) {
        return run.status() instanceof RunStatus.Stopped;
    }

    @Test
    void commandsRunInTurnAndAreUndoneInReverseBeforeFinally() {
        Scripted.run(PLAIN, s -> {
            s.run("rota run silence banner compact report");
            awaitRun(s, Run::ended);
            assertThat(run(s).status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(ran(s))
                    .containsExactly(
                            "silence",
                            "banner n1",
                            "banner n2",
                            "banner n3",
                            "compact n1",
                            "compact n2",
                            "compact n3",
                            "unbanner n3",
                            "unbanner n2",
                            "unbanner n1",
                            "unsilence",
                            "report succeeded");
        });
    }

    @Test
    void aRetrySkipsTheNodesOnWhichTheCommandHasSucceeded() {
        Scripted.run(PLAIN, s -> {
            s.run("rota run silence vacuum report", "until run", "until run", "fail-command vacuum");
            awaitRun(s, ScriptCommandsTest::stopped);
            assertThat(ran(s)).containsExactly("silence", "vacuum n1", "vacuum n2", "unsilence", "report failed");
            s.run("rota run retry nightly");
            awaitRun(s, Run::ended);
            assertThat(ran(s)).containsExactly("silence", "vacuum n2", "vacuum n3", "unsilence", "report succeeded");
        });
    }

    @Test
    void aToleratedFailureIsInTheResult() {
        Scripted.run(PLAIN, s -> {
            s.run("fail-command vacuum", "rota run vacuum or-continue report");
            awaitRun(s, Run::ended);
            assertThat(run(s).status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(run(s).failures()).hasSize(1);
            assertThat(ran(s)).containsExactly("vacuum n1", "report failed");
        });
    }

    @Test
    void anUnknownOutcomeStopsTheRunUntilItIsConfirmed() {
        Scripted.run(PLAIN, s -> {
            s.run("rota run vacuum or-continue", "until run", "lose-jobs n1");
            awaitRun(s, ScriptCommandsTest::stopped);
            assertThat(((RunStatus.Stopped) run(s).status()).end().code()).isEqualTo("COMMAND_UNKNOWN");
            s.run("rota run confirm nightly");
            awaitRun(s, Run::ended);
            assertThat(ran(s)).containsExactly("vacuum n1", "vacuum n2", "vacuum n3");
        });
    }

    @Test
    void aCommandThatTheAgentCannotRecordHasFailed() {
        Scripted.run(PLAIN, s -> {
            s.run("fail run REFUSED", "rota run vacuum");
            awaitRun(s, ScriptCommandsTest::stopped);
            assertThat(((RunStatus.Stopped) run(s).status()).end().code()).isEqualTo("COMMAND_FAILED");
        });
    }

    @Test
    void aNewLeaderTakesTheResultOfANodesCommand() {
        Scripted.run(PLAIN, s -> {
            s.run("rota run silence vacuum", "until run", "leader killed");
            awaitRun(s, Run::ended);
            assertThat(run(s).status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(ran(s)).containsExactly("silence", "vacuum n1", "vacuum n2", "vacuum n3", "unsilence");
        });
    }

    @Test
    void aFailedUndoStaysInTheDiagnosisUntilItIsRepeated() {
        Scripted.run(PLAIN, s -> {
            s.run("fail-command unsilence", "rota run silence report");
            awaitRun(s, Run::ended);
            assertThat(run(s).status()).isInstanceOf(RunStatus.Failed.class);
            assertThat(s.output("rota doctor")).contains("rota run retry nightly-1");
            s.run("rota run retry nightly", "sleep 10");
            assertThat(s.output("rota doctor")).doesNotContain("nightly");
            assertThat(ran(s)).containsExactly("silence", "unsilence", "report failed", "unsilence");
        });
    }

    @Test
    void aRunDoesNotContinueAfterAFailedUndo() {
        Scripted.run(PLAIN, s -> {
            s.run("fail-command unsilence", "rota run silence manual vacuum", "sleep 10", "rota run confirm nightly");
            awaitRun(s, ScriptCommandsTest::stopped);
            assertThat(ran(s)).containsExactly("silence", "unsilence");
            s.run("rota run retry nightly", "sleep 10", "rota run retry nightly");
            awaitRun(s, Run::ended);
            assertThat(ran(s))
                    .containsExactly("unsilence", "silence", "vacuum n1", "vacuum n2", "vacuum n3", "unsilence");
        });
    }

    @Test
    void aHeldRolloutLiftsTheSilenceUntilItContinues() {
        Scripted.run(PLAIN, s -> {
            s.run("fail-command compact", "rota run silence compact", "until while-stopped", "settle", "sleep 10");
            assertThat(s.rollouts()).containsExactly("shop-1 held");
            assertThat(ran(s)).containsExactly("silence", "compact n1", "unsilence");
            s.run("rota rollouts retry shop");
            awaitRun(s, Run::ended);
            assertThat(ran(s)).containsExactly("silence", "compact n1", "compact n2", "compact n3", "unsilence");
        });
    }

    @Test
    void aFailedCommandOfATurnFollowsTheFailurePolicy() {
        Scripted.run(PLAIN, s -> {
            s.run(
                    "fail-command compact",
                    "rota restart shop --before-turn flush --while-stopped compact --after-turn warm --on-failure rollback-node --apply",
                    "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(ran(s)).containsExactly("flush n1", "compact n1", "warm n1");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"reload shop", "reconfigure shop", "patch shop", "plan shop --to 2.0"})
    void everyOperationRunsTheCommandsAroundEachTurn(String operation) {
        Scripted.run(EnumSet.of(Trait.CONFIGURATION), s -> {
            s.run(
                    "edit all good reload",
                    "rota " + operation + " --before-turn flush --after-turn warm --apply",
                    "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            assertThat(ran(s)).containsExactly("flush n1", "warm n1", "flush n2", "warm n2", "flush n3", "warm n3");
        });
    }

    @Test
    void aStandingScriptRunsOnceInEachOpeningAlsoAfterAFailure() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "rota run silence report --repeat", "sleep 300");
            assertThat(ran(s)).containsExactly("silence", "unsilence", "report succeeded");
            s.run("rota run silence vacuum --repeat", "sleep 10");
            assertThat(ran(s)).as("a replacement in the same opening").isEmpty();
            s.run("fail-command vacuum", "sleep 800");
            assertThat(ran(s))
                    .containsExactly(
                            "silence",
                            "vacuum n1",
                            "unsilence",
                            "silence",
                            "vacuum n1",
                            "vacuum n2",
                            "vacuum n3",
                            "unsilence");
            assertThat(missed(s)).isEmpty();

            s.run("rota run pause nightly", "sleep 400");
            assertThat(ran(s)).isEmpty();
            s.run("rota run resume nightly");
            awaitRun(s, run -> run.id().equals("nightly-4") && run.ended());
            s.run("rota run remove nightly", "sleep 400");
            assertThat(s.world().committed().runs().begun()).isEqualTo(4);
        });
    }

    @Test
    void aFailedUndoBlocksAStandingScript() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "fail-command unsilence", "rota run silence --repeat", "sleep 800");

            assertThat(ran(s)).containsExactly("silence", "unsilence");
            assertThat(missed(s)).contains("nightly-1");
            s.run("rota run remove nightly", "rota run retry nightly", "sleep 10");
        });
    }

    @Test
    void latestUpgradesOnceAndThenHasNothingToDo() {
        Scripted.run(PLAIN, s -> {
            s.run(
                    "rota releases remove shop 2.0",
                    "rota releases remove shop 3.0",
                    "source 2.0",
                    "rota windows add night --short",
                    "rota run latest --repeat");
            assertThat(s.world().committed().release("shop", Version.parse("2.0")))
                    .as("fetched before the window")
                    .isPresent();
            awaitRun(s, run -> run.id().equals("nightly-2") && run.ended());
            assertThat(run(s).status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aResumedUpgradeDoesNotPassOverTheReleaseThatFailed() {
        Scripted.run(PLAIN, s -> {
            s.run("fail install FAILS_BEFORE_EFFECT", "rota run latest-or-back");
            awaitRun(s, ScriptCommandsTest::stopped);
            s.run("rota run retry nightly", "sleep 10");
            assertThat(stopped(run(s))).isTrue();
            assertThat(s.output("rota why nightly")).contains("again");
            s.run("rota run latest-again");
            awaitRun(s, Run::ended);
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back", "shop-2 succeeded");
        });
    }

    @Test
    void aTurnThatEndsBetweenItsCommandsIsInTheDiagnosis() {
        String restart = "rota restart shop --before-turn flush --after-turn warm --apply";
        Scripted.run(PLAIN, s -> {
            s.run(
                    restart,
                    "until before-turn",
                    "rota hold --all",
                    "settle",
                    "rota rollouts abort shop",
                    "rota hold --release");
            assertThat(ran(s)).containsExactly("flush n1");
            assertThat(s.output("rota doctor shop --fix")).contains("shop-1/n1/before-turn");
            s.run(restart, "settle");
            assertThat(s.output("rota doctor")).doesNotContain("before-turn");
        });
    }

    @Test
    void aFullStopStopsNoNodeBeforeAllHaveRunTheirCommand() {
        Scripted.run(EnumSet.of(Trait.SHRINK, Trait.JOIN), s -> {
            s.run("rota restart shop --mode full-stop --before-turn flush");
            assertThat(s.batches("before-turn")).isEqualTo(s.batches("backup")).hasSize(1);
        });
    }

    @Test
    void aNewLeaderWaitsUntilTheOldOnesCommandHasEnded() {
        Scripted.run(PLAIN, s -> {
            s.run("rota run manual report", "sleep 2", "rota run confirm nightly");
            awaitRun(s, run -> run.commands().executing().isPresent());
            Instant deadline = run(s).commands().executing().orElseThrow().deadline();
            s.run("leader killed");
            awaitRun(s, Run::ended);
            assertThat(run(s).status().endedAt().orElseThrow()).isAfterOrEqualTo(deadline);
            assertThat(ran(s)).hasSizeLessThan(2);
        });
    }

    private static Instant awaitCommand(Scripted s, String name) {
        awaitRun(
                s,
                run -> run.commands()
                        .executing()
                        .filter(c -> c.command().equals(name))
                        .isPresent());
        s.run("sleep 1");
        return run(s).commands().executing().orElseThrow().deadline();
    }

    private static void endsAbortedBefore(Scripted s, Instant deadline) {
        awaitRun(s, Run::ended);
        assertThat(run(s).status()).isInstanceOf(RunStatus.Aborted.class);
        assertThat(run(s).status().endedAt().orElseThrow()).isBefore(deadline);
    }

    @Test
    void anAbortEndsTheLeadersCommandButNotTheCleanUp() {
        Scripted.run(PLAIN, s -> {
            s.run("hang-command silence", "rota run silence vacuum report");
            Instant deadline = awaitCommand(s, "silence");
            s.run("rota run abort nightly");
            endsAbortedBefore(s, deadline);
            assertThat(ran(s)).containsExactly("unsilence", "report aborted");
            assertThat(s.world().commands().input().lines())
                    .containsExactly(
                            "1\tfailed\trun silence\t-\tcommand silence: it was aborted",
                            "2\tnot-run\trun vacuum on shop\t-\t-");
        });
    }

    @Test
    void anAbortEndsTheCommandOfANode() {
        Scripted.run(PLAIN, s -> {
            s.run("fail run TIMES_OUT_BEFORE_EFFECT", "rota run silence vacuum");
            Instant deadline = awaitCommand(s, "vacuum");
            s.run("rota run abort nightly");
            endsAbortedBefore(s, deadline);
            assertThat(ran(s)).containsExactly("silence", "unsilence");
        });
    }

    @Test
    void anEarlierLeaderEndsItsCommandAndAnOperatorSaysSo() {
        Scripted.run(PLAIN, s -> {
            s.run("hang-command silence", "rota run silence");
            Instant deadline = awaitCommand(s, "silence");
            s.run("leader deposed");
            awaitRun(s, run -> run.commands().executing().orElseThrow().outOfReach());
            assertThat(s.output("rota doctor")).contains("out of reach");
            s.run("rota run abort nightly", "sleep 2");
            assertThat(s.world().commands().runOnLeaders()).isFalse();
            assertThat(s.output("rota why nightly"))
                    .contains(deadline.truncatedTo(ChronoUnit.SECONDS).toString(), "rota run confirm")
                    .doesNotContain("rota run abort");
            s.run("rota run confirm nightly");
            endsAbortedBefore(s, deadline);
            assertThat(ran(s)).containsExactly("unsilence");
        });
    }

    @Test
    void anOperatorEndsTheWaitForANodeThatIsGone() {
        Scripted.run(PLAIN, s -> {
            s.run("sleep 60", "fail run TIMES_OUT_BEFORE_EFFECT", "rota run silence vacuum");
            Instant deadline = awaitCommand(s, "vacuum");
            s.run("stop-agent n1");
            awaitRun(s, run -> run.commands().executing().orElseThrow().outOfReach());
            assertThat(s.output("rota run confirm nightly")).contains("NOT_NOW");
            s.run("rota run abort nightly", "rota run confirm nightly");
            endsAbortedBefore(s, deadline);
            assertThat(ran(s)).containsExactly("silence", "unsilence");
        });
    }

    @Test
    void aReportLearnsOfAFailedStepAndAFailedUndo() {
        Scripted.run(PLAIN, s -> {
            s.run("fail-command unsilence", "fail-command vacuum", "rota run silence restart vacuum report");
            awaitRun(s, ScriptCommandsTest::stopped);
            assertThat(s.world().commands().input().lines())
                    .containsExactly(
                            "1\tundo-failed\trun silence\t-\tcommand unsilence: exit 1",
                            "2\tdone\trestart shop\tshop-1\t-",
                            "3\tfailed\trun vacuum on shop\t-\ton n1, exit 1");
        });
    }

    @Test
    void aStandingScriptIsReplacedWhileItsRolloutIsHeld() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "fail-command compact", "rota run silence compact --repeat");
            awaitRun(s, run -> s.rollouts().contains("shop-1 held"));

            s.output("rota run compact --repeat");

            assertThat(standing(s).script().steps()).hasSize(1);
            assertThat(run(s).script().steps()).hasSize(2);
            s.run("rota run remove nightly", "rota rollouts retry shop");
            awaitRun(s, Run::ended);
        });
    }

    @Test
    void aStandingScriptIsReplacedWhileItsRolloutIsPaused() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "rota run silence 2.0 --repeat");
            awaitRun(s, run -> s.rollouts().contains("shop-1 running"));
            s.run("rota rollouts pause shop");
            awaitRun(s, run -> s.rollouts().contains("shop-1 paused"));

            s.output("rota run 2.0 --repeat");

            assertThat(standing(s).script().steps()).hasSize(1);
            assertThat(run(s).script().steps()).hasSize(2);
            assertThat(s.rollouts()).containsExactly("shop-1 paused");
            s.run("rota run remove nightly", "rota rollouts resume shop");
            awaitRun(s, Run::ended);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void whatWouldStopAScriptIsKnownBeforeItsWindow() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "config always-review");
            assertThat(s.output("rota run silence 2.0 --repeat")).contains("rota releases review");
            s.run(
                    "config always-review off",
                    "rota run silence 2.0 --repeat",
                    "rota releases withdraw shop 2.0",
                    "sleep 10");
            assertThat(s.output("rota doctor")).contains("would stop");
            assertThat(ran(s)).isEmpty();
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aFindingAboutAnAgentEndsWhenItReturns() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "rota run vacuum --repeat");
            awaitRun(s, Run::ended);
            s.run("sleep 10", "stop-agent n1", "sleep 20");
            assertThat(s.output("rota doctor")).doesNotContain("would stop");
            s.run("sleep 60");
            assertThat(s.output("rota doctor")).contains("would stop");
            s.run("heal", "sleep 20");
            assertThat(s.output("rota doctor")).doesNotContain("would stop");
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aRevokedOperatorsRunCleansUpAndTheScriptNeedsAnotherOperator() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "rota run silence vacuum report --repeat --by-author", "sleep 30");
            s.world()
                    .await(
                            120_000,
                            () -> s.world()
                                    .committed()
                                    .runs()
                                    .named("nightly")
                                    .filter(run -> run.number() == 2)
                                    .isPresent());
            s.run("rota identities revoke author");
            awaitRun(s, ScriptCommandsTest::stopped);
            assertThat(ran(s)).doesNotContain("vacuum n3").endsWith("unsilence", "report failed");
            s.run("rota run abort nightly", "sleep 700");
            assertThat(ran(s)).isEmpty();
            s.run("rota run silence --repeat");
            awaitRun(s, run -> run.id().equals("nightly-2") && run.ended());
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aClusterThatRequiresApprovalBlocksAStandingScript() {
        Scripted.run(PLAIN, s -> {
            s.run("rota windows add night --short", "rota run vacuum --repeat", "config approval", "sleep 500");
            assertThat(ran(s)).isEmpty();
            assertThat(missed(s)).contains("approval");
            s.run("rota run remove nightly", "config approval off");
        });
    }
}

package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.CensusResult;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code rota rollback} in each state of an upgrade, and together with other features. */
class RollbackCommandTest {
    private static final String ROLLBACK = "rota rollback shop";

    /** {@code up} in the lines stands for an upgrade to 2.0. */
    static void after(String traits, String lines, Consumer<Scripted> then) {
        Scripted.run(Sequence.parse("seed 1 product " + traits).traits(), s -> {
            s.run(lines.replaceAll("\\bup\\b", "rota upgrade shop --to 2.0").split("; ", -1));
            then.accept(s);
        });
    }

    private static void assertReturns(Scripted s, String command, int release) {
        s.run(command);
        assertThat(s.world().shop().servers()).allMatch(server -> server.running == release && !server.drained);
        List<String> rollouts = s.rollouts();
        s.run(ROLLBACK + " --accept-loss");
        assertThat(s.rollouts()).isEqualTo(rollouts);
    }

    private static void assertRefused(Scripted s, String command, String code) {
        List<String> rollouts = s.rollouts();
        assertThat(s.output(command)).endsWith("[" + code + "]");
        assertThat(s.rollouts()).isEqualTo(rollouts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            downgrade restore  | up; settle
            downgrade restore  | up; until stage
            downgrade restore  | up; until install
            join restore       | up; until install
            downgrade finalize | up; until start; until start; until start
            downgrade restore  | up --canary 1 --pause-after-canary; settle
            downgrade restore  | up; until undrain; fail start FAILS_BEFORE_EFFECT; settle
            join restore       | up; until undrain; fail start FAILS_BEFORE_EFFECT; settle
            downgrade restore  | up; until undrain; fail start FAILS_BEFORE_EFFECT; settle; rota rollouts abort shop; settle
            downgrade restore  | up; until undrain; fail start FAILS_BEFORE_EFFECT; settle; rota rollouts rollback shop; settle
            downgrade restore  | up; settle; rota plan shop --rollback-of shop-1 --apply; until start
            downgrade restore  | up; settle; rota plan shop --rollback-of shop-1 --apply; until start; rota rollouts abort shop; settle
            downgrade restore  | up; settle; fail install FAILS_BEFORE_EFFECT; rota plan shop --rollback-of shop-1 --apply; settle
            join restore       | up --nodes n1; settle; up; settle
            join restore       | up --nodes n1; settle; fail start FAILS_BEFORE_EFFECT; up; settle
            downgrade hops     | rota upgrade shop --to 3.0; settle
            downgrade          | rota freezes add sale; up; settle; rota hold --all
            downgrade three-coordinators | up; until install; leader killed
            """)
    void itKeepsTheDataAndTheService(String traits, String lines) {
        after(traits, lines, s -> {
            assertReturns(s, ROLLBACK, 1);
            assertThat(s.world().committed().inOrder()).allMatch(r -> r.plan().mode() == Mode.SOFT);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            downgrade restore         | up; settle; crash n1; crash n2; crash n3
            downgrade quorum          | fail start FAILS_BEFORE_EFFECT; up; settle; crash n2; crash n3
            full-stop migrate restore | fail stop FAILS_AFTER_EFFECT; up; settle
            full-stop migrate restore | fail install FAILS_AFTER_EFFECT; up; settle
            """)
    void itKeepsTheDataOfNodesThatAreDown(String traits, String lines) {
        after(traits, lines, s -> assertReturns(s, ROLLBACK, 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            full-stop migrate shared restore   | up; settle
            full-stop migrate shared restore   | fail migrate HALF_DONE; up; settle
            full-stop migrate shared restore   | up; until start
            migrate restore                    | up --nodes n1; settle; fail migrate HALF_DONE; up; settle
            join shrink full-stop restore      | up; settle; crash n1; crash n2; crash n3
            downgrade restore breaks-old-nodes | up; settle
            downgrade restore finalize         | up; settle
            """)
    void aLossMustBeAcceptedBeforeAnythingEnds(String traits, String lines) {
        after(traits, lines, s -> {
            assertRefused(s, ROLLBACK, "DATA_LOST");
            assertReturns(s, ROLLBACK + " --accept-loss", 1);
        });
    }

    @Test
    void itRestoresOnceTheOldReleaseHasFailedOnTheData() {
        after("downgrade restore rejects-newer-data", "up; settle", s -> {
            assertThat(s.output(ROLLBACK)).endsWith("[DATA_LOST]");
            assertReturns(s, ROLLBACK + " --accept-loss", 1);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            downgrade                 | settle                                                       | NOTHING_TO_TAKE_BACK
            downgrade finalize        | up; settle                                                   | NO_WAY_BACK
            full-stop migrate         | fail start FAILS_BEFORE_EFFECT; up; settle                   | NO_WAY_BACK
            full-stop migrate restore | fail start FAILS_BEFORE_EFFECT; up; settle; lose-backups n2  | NO_BACKUP
            full-stop migrate restore | fail start FAILS_BEFORE_EFFECT; up; settle; stop-agent n2    | NODE_SILENT
            full-stop migrate restore | fail start FAILS_BEFORE_EFFECT; up; settle; rota hold --all  | ALL_HELD
            """)
    void withoutAWayItChangesNothing(String traits, String lines, String code) {
        after(traits, lines, s -> assertRefused(s, ROLLBACK + " --accept-loss", code));
    }

    @ParameterizedTest
    @ValueSource(strings = {"settle", "fail stage FAILS_BEFORE_EFFECT"})
    void itNeverGoesFurtherBack(String fault) {
        after(
                "downgrade restore",
                "up; settle; " + fault + "; rota upgrade shop --to 3.0; settle",
                s -> assertReturns(s, ROLLBACK, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"settle", "rota rollouts dismiss-evidence shop-1 --rollback-only --reason TEXT"})
    void aPassingFailureOfTheOldReleaseCostsNoData(String answer) {
        String fail = "fail start FAILS_BEFORE_EFFECT; ";
        after(
                "join restore",
                "up; until undrain; " + fail + "settle; " + fail + "rota rollouts rollback shop --all; settle; "
                        + answer,
                s -> assertReturns(s, ROLLBACK, 1));
    }

    @Test
    void aRunningUpgradeIsNotPausedPastItsLastRollback() {
        after("full-stop migrate", "up; until install", s -> {
            assertRefused(s, ROLLBACK, "NO_WAY_BACK");
            assertThat(s.world().active().orElseThrow().status().asked()).isEmpty();
        });
    }

    @Test
    void aRollbackInPartsDoesNotSayThatNodesStay() {
        after(
                "join restore",
                "up --nodes n1; settle; up; settle",
                s -> assertThat(s.session().advice().getRollbacks(0).getWarningsList())
                        .noneMatch(warning -> warning.endsWith("stays there")));
    }

    @Test
    void aLaterCrashDoesNotRestoreTheBackupsAgain() {
        after(
                "join shrink full-stop restore",
                "up; settle; " + ROLLBACK + " --accept-loss; crash n2",
                s -> assertRefused(s, ROLLBACK + " --accept-loss", "NOTHING_TO_TAKE_BACK"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up --exclude n3; settle; stop-agent n3",
                "stop-agent n3; sleep 20; up --exclude n3; settle",
                "up --exclude n3; settle; power-off n3"
            })
    void aSilentAgentOfAnExcludedNodeIsNoObstacle(String lines) {
        after(
                "downgrade",
                lines + "; " + ROLLBACK,
                s -> assertThat(s.world().shop().running())
                        .hasSizeGreaterThan(1)
                        .allMatch(server -> server.running == 1));
    }

    @Test
    void theHoldStaysUntilTheRollbackIsApproved() {
        after("full-stop migrate restore", "fail start FAILS_BEFORE_EFFECT; up; settle; config approval", s -> {
            assertRefused(s, ROLLBACK + " --accept-loss", "APPROVAL_REQUIRED");
            assertRefused(s, ROLLBACK + " --accept-loss", "APPROVAL_REQUIRED");
            assertThat(s.world().committed().plans()).hasSize(2);
            s.run("rota plan approve NEWEST");
            assertReturns(s, ROLLBACK + " --accept-loss", 1);
        });
    }

    @Test
    void aPlanThatWasApprovedDuringAHoldIsStaleOnceTheRolloutHasContinued() {
        after("downgrade", "up --canary 1 --pause-after-canary; settle; config approval", s -> {
            assertRefused(s, ROLLBACK, "APPROVAL_REQUIRED");
            s.run("rota plan approve NEWEST", "rota rollouts resume shop", "settle");
            assertRefused(s, "rota apply NEWEST", "STALE_PLAN");
        });
    }

    /** The simulation's oracle compares the lost writes with the announced time. */
    @Test
    void theLossIsCountedFromTheStartOfABackupWhoseResultCameLate() {
        after(
                "shared restore full-stop",
                "up; until backup; outage 50; until stop",
                s -> assertReturns(s, ROLLBACK + " --accept-loss", 1));
    }

    @Test
    void theRollbackOfATurnSaysWhatWasNotTested() {
        after("downgrade census", "fail start FAILS_BEFORE_EFFECT; up --on-failure rollback-node; settle", s -> {
            RolloutState rollout = s.world().committed().inOrder().get(0);
            String untested = "no smoke test ran after the rollback: run 'rota doctor shop'";
            assertThat(RolloutDescriptions.finished(rollout)).endsWith(untested);
            assertThat(WaitExplanation.explain(rollout, node -> true, rollout.startedAt())
                            .waitingFor())
                    .endsWith(untested);
            assertThat(CensusResult.summary(rollout)).endsWith("not compared: n1 after its rollback");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settle        | the service is up: 3 of 3 nodes in service
            fail-smoke n1 | users may be affected: 3 of 3 nodes in service, smoke tests fail on n1
            slow n1       | the service is up: 3 of 3 nodes in service, smoke tests have no result on n1
            """)
    void itsLastLineRestsOnFreshSmokeTests(String fault, String impact) {
        after("downgrade", "fail start FAILS_BEFORE_EFFECT; up; settle; " + ROLLBACK + "; " + fault, s -> {
            assertThat(s.session().advice().getImpact()).isEqualTo(impact);
            assertThat(s.session().advice().getFailingNodesList().contains("n1"))
                    .isEqualTo(fault.startsWith("fail-smoke"));
        });
    }
}

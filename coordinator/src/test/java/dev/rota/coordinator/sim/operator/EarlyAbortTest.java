package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.wire.operator.v1.Remedy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An abort of a full stop that has installed nothing. */
class EarlyAbortTest {
    private static final String FILES = "shared migrate once full-stop stopped-backup restore";
    private static final String SHRINKS = "join shrink full-stop restore";
    private static final String ABORT = "; rota rollouts abort shop; settle";
    private static final String FAILED_BACKUP = "fail backup FAILS_BEFORE_EFFECT; up; settle";

    private static void assertReturned(Scripted s) {
        assertThat(s.rollouts()).containsExactly("shop-1 aborted");
        assertThat(s.world().shop().allServe()).isTrue();
        assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1 && server.store.version == 1);
        assertThat(s.session().advice().getProblemsList()).isEmpty();
        s.run("rota upgrade shop --to 2.0");
    }

    private static List<String> started(Scripted s) {
        return s.world().committed().inOrder().get(0).history().stream()
                .filter(step -> step.phase() == Phase.START)
                .map(StepRecord::node)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stopped-backup            | up; until drain
            stopped-backup            | up; until stop
            stopped-backup            | up; until stop; until stop
            stopped-backup            | up; until backup
            stopped-backup no-undrain | up; until stop
            stopped-backup quorum     | up; until stop; until stop
            stopped-backup quorum     | up; until backup
            stopped-backup shards     | up; until backup
            roles quorum master       | up; until stop; until stop; until stop; until stop
            stopped-backup manual     | up; settle
            stopped-backup            | fail drain FAILS_AFTER_EFFECT; up; settle
            stopped-backup            | fail stop FAILS_AFTER_EFFECT; up; settle
            stopped-backup            | fail backup FAILS_BEFORE_EFFECT; up; settle
            stopped-backup            | fail backup FAILS_BEFORE_EFFECT; up; until backup
            join shrink               | up; until drain
            join shrink               | up; until leave
            join shrink two-nodes     | up; until stop
            join shrink               | fail leave FAILS_AFTER_EFFECT; up; settle
            """)
    void theOldReleaseServesAgain(String traits, String lines) {
        after("full-stop migrate restore " + traits, lines + ABORT, EarlyAbortTest::assertReturned);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader killed", "until start; leader killed", "until verify; outage 20"})
    void theReturnSurvivesAFailover(String failover) {
        after(
                FILES + " three-coordinators",
                "up; until backup; rota rollouts abort shop; " + failover + "; sleep 60; settle",
                EarlyAbortTest::assertReturned);
    }

    @Test
    void theNodesStartInThePlannedOrder() {
        after(FILES + " roles", "up; until backup" + ABORT, s -> {
            List<String> planned = s.batches("start");
            List<Integer> batches = started(s).stream()
                    .map(node -> planned.indexOf(planned.stream()
                            .filter(batch -> batch.contains(node))
                            .findFirst()
                            .orElseThrow()))
                    .toList();
            assertThat(batches).hasSize(6).isSorted().contains(0, 1, 2, 3, 4);
        });
    }

    @Test
    void aNodeThatWasStoppedStaysStopped() {
        after(FILES, "crash n2; sleep 25; up; until backup" + ABORT, s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 aborted");
            assertThat(started(s)).containsExactlyInAnyOrder("n1", "n3");
            assertThat(s.world().shop().running()).hasSize(2).allMatch(s.world().shop()::serves);
        });
    }

    @Test
    void aLaterHopReturnsTheReleaseOfTheHopBefore() {
        after(FILES + " hops", "rota upgrade shop --to 3.0; until cleanup; until backup" + ABORT, s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 aborted");
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2);
        });
    }

    @Test
    void aReturnThatFailsIsHeldAndCanBeRetried() {
        after(FILES, FAILED_BACKUP + "; fail start FAILS_BEFORE_EFFECT" + ABORT, s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 held");
            s.run("rota rollouts retry shop", "settle");
            assertReturned(s);
        });
    }

    @Test
    void aSecondAbortGivesUpAReturnThatHasFailed() {
        after(FILES, FAILED_BACKUP + "; fail start FAILS_BEFORE_EFFECT" + ABORT + ABORT, s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 aborted");
            assertThat(s.world().shop().running()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"up; until backup", FAILED_BACKUP})
    void aRollbackInstallsNothingFirst(String lines) {
        after(FILES, lines + "; rota rollback shop", EarlyAbortTest::assertReturned);
    }

    @Test
    void theAdviserOffersTheAbortAsAWayOut() {
        after(FILES, FAILED_BACKUP, s -> {
            assertThat(s.session().advice().getRemediesList())
                    .extracting(Remedy::getName)
                    .containsExactly("retry", "abort");
            assertThat(s.session().advice().getRemedies(1).getEffect())
                    .isEqualTo("abort shop-1 and return to service with 1.0");
            s.run("rota recover shop --choose abort");
            assertReturned(s);
        });
    }

    @Test
    void aFailedBackupOfSeveralStoppedNodesCanBeGivenUp() {
        after(
                FILES,
                "fail backup FAILS_BEFORE_EFFECT; rota backup shop --apply; settle" + ABORT,
                EarlyAbortTest::assertReturned);
    }

    @Test
    void onceANodeIsInstalledTheFullStopContinues() {
        after(SHRINKS, "up; until install" + ABORT, s -> {
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2);
        });
    }
}

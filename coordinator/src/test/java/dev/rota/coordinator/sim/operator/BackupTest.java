package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.ledger.DataRecords;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code rota backup}, and the steps that copy backups. */
class BackupTest {
    private static final String SERVER = "compose full-stop stopped-backup restore copies";
    private static final String SLOW_COPY = "fail copy TIMES_OUT_AFTER_EFFECT; ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restore copies                | 0
            join restore copies           | 0
            stopped-backup restore copies | 3
            """)
    void theProductIsStoppedOnlyIfTheRecipeNeedsThat(String traits, int stops) {
        RollbackCommandTest.after(traits, "rota backup shop --apply; settle", s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            assertThat(s.batches("stop")).hasSize(stops);
            assertThat(s.plan().getBatches(s.plan().getBatchesCount() - 1).getLanesList())
                    .hasSize(3)
                    .allMatch(lane -> lane.getPhasesList().equals(List.of("copy")));
            s.run("rota nodes restore n1 --accept-loss --apply", "settle");
            assertThat(s.rollouts()).endsWith("shop-2 succeeded");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVER, "restore", "stopped-backup restore copies"})
    void aDrillStopsNothingAndItsFailureBlocksNothing(String traits) {
        RollbackCommandTest.after(traits, "up; settle; rota backup shop --verify --apply; settle", s -> {
            assertThat(s.plan().getBatchesList())
                    .singleElement()
                    .satisfies(batch -> assertThat(batch.getLanesList())
                            .singleElement()
                            .matches(lane -> lane.getPhasesList().equals(List.of("drill"))));
            s.run("fail drill FAILS_BEFORE_EFFECT", "rota backup shop --verify --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded", "shop-3 rolled-back");
            s.run("rota rollback shop --accept-loss", "settle");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
        });
    }

    @Test
    void aRollbackDoesNotWaitForADrill() {
        String lines = "up; settle; fail drill TIMES_OUT_AFTER_EFFECT; rota backup shop --verify --apply; sleep 20";
        RollbackCommandTest.after("full-stop restore copies", lines, s -> {
            s.run("rota rollback shop --accept-loss");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 aborted", "shop-3 succeeded");
        });
    }

    @Test
    void driftNeitherPreventsABackupNorIsAcceptedByIt() {
        RollbackCommandTest.after("restore", "rota restart shop --apply; settle; config recipe; sleep 120", s -> {
            s.run("rota backup shop --apply", "settle", "sleep 120");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
            assertThat(s.output("rota restart shop --apply")).contains("[DRIFT]");
        });
    }

    @Test
    void aBackupAfterAManualUpgradeIsRecordedWithTheObservedData() {
        RollbackCommandTest.after("restore", "rota restart shop --apply; settle; install all 2.0", s -> {
            s.run("rota backup shop --apply", "settle");
            assertThat(DataRecords.of(s.world().committed(), "shop").backups())
                    .filteredOn(backup -> backup.release().text().equals("2.0"))
                    .hasSize(3)
                    .allMatch(backup -> backup.own().version().equals(backup.release()));
            assertThat(s.output("rota restart shop --apply")).contains("[DRIFT]");
        });
    }

    @Test
    void aServerWhoseBackupFailsIsStartedAgain() {
        RollbackCommandTest.after(SERVER, "fail backup FAILS_BEFORE_EFFECT; rota backup shop --apply; settle", s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(s.world().shop().servers()).allMatch(server -> server.runs() && !server.drained);
        });
    }

    @Test
    void aRequiredCopyThatFailsKeepsTheUpgradedServiceRunning() {
        RollbackCommandTest.after(
                SERVER, "fail copy FAILS_BEFORE_EFFECT; rota upgrade shop --to 2.0 --apply; settle", s -> {
                    assertThat(s.rollouts()).containsExactly("shop-1 held");
                    assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2 && !server.drained);
                    assertThat(s.output("rota recover shop --all")).doesNotContain("full stop of the rollout");
                    s.run("rota rollouts retry shop", "settle");
                    assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {SLOW_COPY + "up", "up; settle; " + SLOW_COPY + "rota backup shop --apply"})
    void aRollbackDoesNotWaitForACopy(String lines) {
        RollbackCommandTest.after("full-stop restore copies", lines + "; until copy; sleep 20", s -> {
            assertThat(s.rollouts()).last().asString().endsWith("running");
            assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("follow");
            s.run("rota rollback shop --accept-loss");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1 && !server.drained);
        });
    }

    @Test
    void aRemedyDoesNotWaitForACopy() {
        RollbackCommandTest.after(
                "restore copies",
                SLOW_COPY + "rota backup shop --apply; until copy; sleep 20; crash n2; sleep 25",
                s -> {
                    assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("restart");
                    s.run("rota recover shop --choose restart");
                    assertThat(s.rollouts()).containsExactly("shop-1 aborted", "shop-2 succeeded");
                    assertThat(s.world().shop().allServe()).isTrue();
                });
    }

    @Test
    void aBackupWhoseCopyNeverBeganIsReported() {
        RollbackCommandTest.after(
                "full-stop restore copies",
                "up; until install; rota rollback shop --accept-loss; sleep 60",
                s -> assertThat(s.output("rota doctor")).contains("rollout shop-1 ended before its copy"));
    }

    @Test
    void nightlyBackupsKeepWhatTheRollbackNeeds() {
        RollbackCommandTest.after(
                SERVER,
                "rota upgrade shop --to 2.0 --apply; settle" + "; rota backup shop --apply; settle".repeat(3),
                s -> {
                    assertThat(s.world().shop().server("n1").orElseThrow().backups)
                            .extracting(Server.Backup::hop)
                            .containsExactly("shop-1.1", "shop-4.1");
                    s.run("rota rollback shop --accept-loss", "settle");
                    assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "full-stop restore"})
    void restartsRemoveTheirBackupsAndKeepWhatTheRollbackNeeds(String traits) {
        RollbackCommandTest.after(traits, "up; settle" + "; rota restart shop --apply; settle".repeat(3), s -> {
            assertThat(s.world().shop().servers())
                    .allSatisfy(server -> assertThat(server.backups)
                            .extracting(Server.Backup::hop)
                            .containsExactly("shop-1.1", "shop-4.1"));
            s.run("rota rollback shop --accept-loss", "settle");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
        });
    }

    @Test
    void aStoppedServerIsNotStartedForItsBackup() {
        RollbackCommandTest.after(
                SERVER,
                "crash n1; sleep 10",
                s -> assertThat(s.output("rota backup shop")).endsWith("[VERSION_UNKNOWN]"));
    }
}

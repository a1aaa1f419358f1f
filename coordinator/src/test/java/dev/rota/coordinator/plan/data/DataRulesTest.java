package dev.rota.coordinator.plan.data;

import static dev.rota.coordinator.plan.data.RecordedCluster.BACKUPS;
import static dev.rota.coordinator.plan.data.RecordedCluster.NEW;
import static dev.rota.coordinator.plan.data.RecordedCluster.NEWEST;
import static dev.rota.coordinator.plan.data.RecordedCluster.OLD;
import static dev.rota.coordinator.plan.data.RecordedCluster.nodesWith;
import static dev.rota.coordinator.plan.data.RecordedCluster.planned;
import static dev.rota.coordinator.plan.data.RecordedCluster.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataReconciler;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.data.RecordedBackup;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.maintenance.FinalizePlanner;
import dev.rota.coordinator.plan.rollback.RepairPlanner;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.service.view.PlanViews;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What upgrades, restarts and rollbacks may do after the rollouts before them. */
class DataRulesTest {
    private static final String REVERT = """
        downgrade: true
        rollback:
          migrate:
            do: [{http: {post: "${url}/revert"}}]
        """;
    private static final String FINALIZE = """
          finalize:
            do: [{http: {post: "${url}/finalize"}}]
        downgrade: true
        """;

    private static String once(String recipe) {
        return recipe.replace("  migrate:\n    within", "  migrate:\n    once: true\n    within")
                + "shared_data: true\n";
    }

    private static RecordedCluster desk(UnaryOperator<String> edit) {
        return new RecordedCluster("desk", edit, "n1", "n2", "n3");
    }

    @Test
    void aStatementOfNewerDataCountsWithoutARecordedStart() {
        RecordedCluster c = new RecordedCluster("sample", t -> t, "n1", "n2");
        PlanInputs in = c.inputs();
        var record = new DataReconciler(in.recipe(), List.of("n1", "n2"), c.data(), in.observations());

        record.declare(List.of("n1"), Version.parse(NEW), false);

        assertThat(new DataFit(in.recipe()).misfit(record.result(Instant.EPOCH), "n1", Version.parse(OLD)))
                .map(DataFit.Misfit::problem)
                .contains(DataFit.Problem.TOO_NEW);
    }

    @Test
    void aMigrationThatRunsOnceIsNotRepeatedInASplitUpgrade() {
        RecordedCluster c = desk(DataRulesTest::once);
        assertThat(nodesWith(c.run(c.soft(NEW, "n1")), Phase.MIGRATE)).containsExactly("n1");
        Plan rest = c.run(c.soft(NEW));
        assertThat(nodesWith(rest, Phase.MIGRATE)).isEmpty();
        assertThat(rest.evidence().warnings()).contains("the migration to 2.10 has already run, and is not repeated");
    }

    @Test
    void aFullStopMigratesOnlyTheNodesThatNeedIt() {
        RecordedCluster c = desk(t -> t);
        c.run(c.soft(NEW, "n1"));
        assertThat(nodesWith(c.run(c.fullStop(NEW)), Phase.MIGRATE)).containsExactly("n2", "n3");
    }

    @Test
    void aNodeThatCameWithTheNewReleaseDoesNotProveTheSharedMigration() {
        RecordedCluster c = desk(DataRulesTest::once);
        c.run(c.restart());
        c.add("n4", NEW);
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).hasSize(1);
    }

    @Test
    void theTurnWithTheOnlyMigrationCannotBeSkipped() {
        RecordedCluster c = desk(DataRulesTest::once);
        c.start(c.soft(NEW));
        c.drive
                .untilWorking("n1", Phase.CHECK)
                .answer("n1", StepReport.Outcome.FAILED)
                .control(Control.SKIP);
        assertThat(c.drive.rejection()).isEqualTo("NOT_SAFE_TO_SKIP");
    }

    @Test
    void aFailedMigrationBlocksEveryStartUntilItIsRepeated() {
        RecordedCluster c = desk(DataRulesTest::once);
        c.abortIn(c.fullStop(NEW), "n3", Phase.MIGRATE);

        for (PlanResult result : List.of(c.restart("n1", "n2", "n3"), c.restart(), c.fullStop(NEW))) {
            assertThat(refused(result, RefusalCode.DATA_HALF_CHANGED))
                    .startsWith("rollout r1 did not finish migrating the shared data to 2.10");
        }
        Plan again = c.run(c.fullStop(NEW, "n1", "n2", "n3"));
        assertThat(again.from().text()).isEqualTo(OLD);
        assertThat(nodesWith(again, Phase.MIGRATE)).hasSize(1);
        planned(c.restart());
    }

    @Test
    void anInstalledReleaseDoesNotStartBeforeItsMigration() {
        RecordedCluster c = desk(t -> t);
        c.start(c.fullStop(NEW));
        c.drive.untilWorking("n1", Phase.MIGRATE);
        c.drive
                .answer("n1", StepReport.Outcome.REFUSED)
                .answer("n2", StepReport.Outcome.DONE)
                .answer("n3", StepReport.Outcome.DONE);
        c.drive.control(Control.ABORT);

        assertThat(refused(c.restart("n1", "n2", "n3"), RefusalCode.DATA_UNFIT))
                .startsWith("the data of n1 has not been migrated from 1.0 to 2.10");
        assertThat(nodesWith(c.run(c.fullStop(NEW, "n1", "n2", "n3")), Phase.MIGRATE))
                .containsExactly("n1");
    }

    @Test
    void aMigrationWithoutAResultIsUnfinished() {
        RecordedCluster c = desk(DataRulesTest::once);
        c.start(c.fullStop(NEW));
        c.drive
                .untilWorking("n3", Phase.MIGRATE)
                .wait(Duration.ofHours(1))
                .tick()
                .control(Control.ABORT);
        refused(c.restart("n1", "n2", "n3"), RefusalCode.DATA_HALF_CHANGED);
    }

    @Test
    void anOperatorCanVouchForDataRepairedManually() {
        RecordedCluster c = desk(DataRulesTest::once);
        c.abortIn(c.fullStop(NEW), "n3", Phase.MIGRATE);
        c.startAndAccept();
        c.run(c.restart());
        assertThat(c.data().shared())
                .contains(new DataState(Version.parse(NEW), Optional.of(Version.parse(NEW)), Optional.empty()));
    }

    @Test
    void aSharedMigrationThatBrokeOffIsReportedAndNotPassedOver() {
        RecordedCluster c = desk(DataRulesTest::once);
        c.start(c.soft(NEW));
        c.drive
                .untilWorking("n1", Phase.MIGRATE)
                .answer("n1", StepReport.Outcome.FAILED)
                .control(Control.ROLLBACK);
        c.drive.until(r -> r.status().ended());

        assertThat(halfMigrated(c))
                .hasValueSatisfying(r -> assertThat(r.sentence())
                        .startsWith("rollout r1 did not finish migrating the shared data to 2.10"));
        refused(c.soft(NEWEST), RefusalCode.DATA_HALF_CHANGED);
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).hasSize(1);

        c.accept(false, "n2");
        assertThat(halfMigrated(c)).isPresent();
        c.startAndAccept();
        assertThat(halfMigrated(c))
                .hasValueSatisfying(r -> assertThat(r.sentence()).contains("accept chat --data 1.0"));
        c.accept(true, "n1", "n2", "n3");
        assertThat(halfMigrated(c)).isEmpty();
        assertThat(nodesWith(planned(c.soft(NEWEST)), Phase.MIGRATE)).hasSize(1);
    }

    private static Optional<PlanResult.Refused> halfMigrated(RecordedCluster c) {
        return new DataAdvice(
                        "chat", c.inputs().cluster().nodeNames(), c.inputs().recipe(), c.data())
                .halfMigrated();
    }

    @Test
    void doctorDoesNotStartANodeOnHalfMigratedData() {
        RecordedCluster c = desk(t -> t);
        c.abortIn(c.soft(NEW), "n1", Phase.MIGRATE);
        PlanInputs in = c.inputs();
        RepairPlanner.Result repair = RepairPlanner.plan(new RepairPlanner.Inputs(
                in.cluster(),
                in.recipe(),
                in.releases(),
                c.drive.state().clusterFacts().leftOver("chat"),
                Map.of(),
                Map.of(),
                in.observations(),
                in.now(),
                "ann",
                c.data(),
                Map.of()));
        assertThat(repair.plan()).isEmpty();
        assertThat(repair.kept())
                .singleElement()
                .extracting(RepairPlanner.Kept::why)
                .asString()
                .startsWith("rollout r1 did not finish migrating the data of n1 to 2.10");
    }

    @Test
    void aRollbackRevertsAMigrationWhereverItRan() {
        RecordedCluster c = desk(t -> t + REVERT);
        c.run(c.soft(NEW, "n1", "n2"));
        assertThat(nodesWith(c.run(c.rollback("r1", false)), Phase.MIGRATE)).containsExactly("n2", "n1");
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).containsExactly("n1", "n2", "n3");
    }

    @Test
    void aSharedMigrationIsRevertedOnlyWithTheLastNewNode() {
        RecordedCluster c = desk(t -> once(t) + REVERT);
        c.run(c.soft(NEW, "n1", "n2"));
        c.run(c.soft(NEW));
        Plan first = c.run(c.rollback("r2", false));
        assertThat(nodesWith(first, Phase.MIGRATE)).isEmpty();
        assertThat(PlanViews.plan(first, false).getWarningsList())
                .contains("rollout r2 did not install 2.10 on n1, n2, so that release stays there");
        assertThat(nodesWith(c.run(c.rollback("r1", false)), Phase.MIGRATE)).containsExactly("n1");
    }

    @Test
    void theRollbackOfARollbackDoesNotSkipTheMigration() {
        RecordedCluster c = desk(t -> t + REVERT);
        c.run(c.soft(NEW));
        c.run(c.rollback("r1", false));
        assertThat(refused(c.rollback("r2", false), RefusalCode.DATA_UNFIT))
                .contains("has not been migrated from 1.0 to 2.10");
    }

    @Test
    void aMigrationThatARollbackKeptIsNotRepeated() {
        RecordedCluster c = desk(t -> t + "downgrade: true\n");
        c.run(c.soft(NEW));
        c.run(c.rollback("r1", false));
        c.startAndAccept();
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).isEmpty();

        c.accept(true, "n2");
        c.startAndAccept();
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).containsExactly("n2");
    }

    @Test
    void aSharedStoreThatWasRestoredManuallyIsMigratedAgain() {
        RecordedCluster c = desk(t -> once(t) + "downgrade: true\n");
        c.run(c.soft(NEW));
        c.run(c.rollback("r1", false));
        c.accept(true, "n1");
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).isEmpty();
        c.accept(true, "n1", "n2", "n3");
        assertThat(nodesWith(planned(c.soft(NEW)), Phase.MIGRATE)).hasSize(1);
    }

    @Test
    void aPendingFinalizeBlocksTheNextUpgrade() {
        RecordedCluster c = desk(t -> t + FINALIZE);
        c.run(c.upgrade(
                PlanRequests.of("chat", NEW).options(RolloutOptions.DEFAULT.withDeferFinalize(true)),
                Optional.empty()));
        assertThat(refused(c.soft(NEWEST), RefusalCode.FINALIZE_PENDING)).contains("'rota rollouts finalize r1'");

        c.run(FinalizePlanner.plan(c.inputs(), "r1", c.drive.rollout().hop()));
        planned(c.soft(NEWEST));
    }

    @Test
    void noDowngradeCrossesAFinalize() {
        RecordedCluster c = desk(t -> t + FINALIZE);
        c.run(c.soft(NEW));
        assertThat(refused(
                        c.upgrade(PlanRequests.of("chat", OLD).allowDowngrade(true), Optional.empty()),
                        RefusalCode.DATA_UNFIT))
                .startsWith("2.10 has changed the data of n1, and 1.0 cannot run on it");
    }

    @Test
    void anAbsentNodeCountsInTheRuleOfTwoVersions() {
        RecordedCluster c = desk(t -> t);
        c.run(c.restart());
        c.crash("n3");
        c.run(c.soft(NEW, "n1", "n2"));
        assertThat(refused(c.soft(NEWEST, "n1", "n2"), RefusalCode.MIXED_VERSIONS))
                .startsWith("the excluded node n3 has 1.0");
    }

    @Test
    void aNewerAbsentNodeIsNotSentToAnOlderRelease() {
        RecordedCluster c = desk(t -> t + FINALIZE);
        c.add("n4", NEWEST);
        c.accept(false, "n4");
        c.crash("n4");

        assertThat(refused(c.soft(NEW, "n1", "n2", "n3"), RefusalCode.MIXED_VERSIONS))
                .contains("'rota nodes remove n4'")
                .doesNotContain(OLD);
    }

    @Test
    void aNodeThatMissedAFullStopDoesNotStartBesideTheOthers() {
        RecordedCluster c = desk(t -> t + "procedure: full-stop\n");
        c.run(c.restart());
        c.crash("n3");
        c.run(c.soft(NEW, "n1", "n2"));
        refused(c.softRestart("n3"), RefusalCode.MIXED_VERSIONS);
        assertThat(nodesWith(c.run(c.soft(NEW, "n1", "n2", "n3")), Phase.MIGRATE))
                .containsExactly("n3");
    }

    @Test
    void theOldReleaseDoesNotReturnToItsOwnHalfMigratedData() {
        RecordedCluster c = desk(t -> t + BACKUPS + "downgrade: true\n");
        c.abortIn(c.soft(NEW), "n1", Phase.MIGRATE);
        refused(c.rollback("r1", false), RefusalCode.DATA_HALF_CHANGED);
        assertThat(nodesWith(c.run(c.rollback("r1", true)), Phase.RESTORE)).containsExactly("n1");
    }

    private static String withDump(String recipe) {
        return once(recipe + BACKUPS.replace("paths: [/srv/desk]", "paths: ['/srv/desk${backup.shared}']"));
    }

    @Test
    void aRollbackNeedsTheNodeWithTheSharedDump() {
        RecordedCluster c = desk(DataRulesTest::withDump);
        c.run(c.fullStop(NEW));
        c.remove("n3");
        assertThat(refused(c.rollback("r1", false), RefusalCode.NO_BACKUP)).contains("gone with n3");
        refused(c.rollback("r1", true), RefusalCode.NO_BACKUP);

        c.add("n3", NEW);
        c.remove("n1");
        assertThat(nodesWith(c.run(c.rollback("r1", false)), Phase.RESTORE)).containsExactlyInAnyOrder("n2", "n3");
    }

    @Test
    void aRollbackDoesNotStartTheOldReleaseOnAnAddedNodesData() {
        RecordedCluster c = desk(t -> t + BACKUPS);
        c.run(c.fullStop(NEW));
        c.add("n4", NEW);
        for (boolean fromBackups : List.of(false, true)) {
            assertThat(refused(c.rollback("r1", fromBackups), RefusalCode.NO_BACKUP))
                    .contains("'rota nodes remove n4'");
        }
    }

    @Test
    void theBackupsOfAReplacedMachineAreGone() {
        RecordedCluster c = desk(t -> t + BACKUPS);
        c.run(c.fullStop(NEW));
        Registry registry = c.drive.state().registry();
        c.drive.apply(new Entry.RegistryChanged(
                "",
                "chat",
                registry.withInventory(registry.inventory()
                        .with(
                                "n2",
                                new InventoryChanges.Replacement(c.drive.now().plusSeconds(1), List.of())))));
        assertThat(c.data().backups()).extracting(RecordedBackup::node).containsExactly("n1", "n3");
        refused(c.rollback("r1", false), RefusalCode.NO_BACKUP);
        refused(c.rollback("r1", true), RefusalCode.NO_BACKUP);
    }
}

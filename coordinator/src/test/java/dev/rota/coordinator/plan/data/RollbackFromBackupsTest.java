package dev.rota.coordinator.plan.data;

import static dev.rota.coordinator.plan.data.RecordedCluster.BACKUPS;
import static dev.rota.coordinator.plan.data.RecordedCluster.NEW;
import static dev.rota.coordinator.plan.data.RecordedCluster.NEWEST;
import static dev.rota.coordinator.plan.data.RecordedCluster.OLD;
import static dev.rota.coordinator.plan.data.RecordedCluster.nodesWith;
import static dev.rota.coordinator.plan.data.RecordedCluster.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.plan.Plan;
import org.junit.jupiter.api.Test;

/** {@code --from-backups} in the states that an ordinary rollback cannot handle. */
class RollbackFromBackupsTest {
    private static RecordedCluster desk() {
        return new RecordedCluster("desk", t -> t + BACKUPS, "n1", "n2", "n3");
    }

    private static void assertRestored(RecordedCluster c) {
        assertThat(c.data().installed().values()).containsOnly(Version.parse(OLD));
        assertThat(c.data().nodes().values()).containsOnly(DataState.of(Version.parse(OLD)));
    }

    @Test
    void nodesThatJoinAreRebuiltFromOneBackupWhileAllAreDown() {
        RecordedCluster c = new RecordedCluster(
                "shop",
                t -> t.replace("\"23.01\", \"23.04\"", "\"1.0\", \"2.10\"")
                        + BACKUPS.substring(BACKUPS.indexOf("rollback:")),
                "n1",
                "n2",
                "n3");
        c.abortIn(c.soft(NEW), "n1", Phase.JOIN);
        c.crash("n1", "n2", "n3");
        refused(c.rollback("r1", false), RefusalCode.VERSION_UNKNOWN);

        Plan plan = c.run(c.rollback("r1", true));
        assertThat(nodesWith(plan, Phase.RESTORE)).containsExactly("n1");
        assertThat(nodesWith(plan, Phase.START)).containsExactly("n1", "n2", "n3");
        assertThat(nodesWith(plan, Phase.JOIN)).containsExactly("n2", "n3");
        assertThat(nodesWith(plan, Phase.LEAVE)).isEmpty();
        assertThat(c.drive.state().clusterFacts().leftOver("chat")).isEmpty();
        assertRestored(c);
    }

    /** Nodes that join, and can be backed up while they are stopped. n1 is down. */
    private static RecordedCluster shopWithAStoppedNode(boolean migrates) {
        RecordedCluster c = new RecordedCluster(
                "shop",
                t -> "while_stopped: [backup, drain]\n"
                        + (migrates ? t : t.replaceFirst("  migrate:\n(    .*\n)+", ""))
                                .replace("\"23.01\", \"23.04\"", "\"1.0\", \"2.10\"")
                        + BACKUPS.substring(BACKUPS.indexOf("rollback:")),
                "n1",
                "n2",
                "n3");
        c.crash("n1");
        return c;
    }

    private static void assertRestoresTheStaleBackup(RecordedCluster c) {
        Plan plan = c.run(c.rollback("r1", true));
        assertThat(nodesWith(plan, Phase.RESTORE)).containsExactly("n1");
        assertThat(plan.hops().get(0).undo().toString())
                .contains("earlier writes may be lost too, because n1 was down before its backup");
    }

    @Test
    void theBackupOfANodeThatServedIsPreferredToTheEarlierOneOfAStoppedNode() {
        RecordedCluster c = shopWithAStoppedNode(false);
        assertThat(nodesWith(c.run(c.soft(NEW)), Phase.BACKUP)).containsExactly("n1", "n2", "n3");

        Plan plan = c.run(c.rollback("r1", true));
        assertThat(nodesWith(plan, Phase.RESTORE)).containsExactly("n2");
        assertThat(plan.hops().get(0).undo().toString()).doesNotContain("earlier writes");
        assertRestored(c);
    }

    @Test
    void aPlanThatHasOnlyTheBackupOfAStoppedNodeSaysThatItLosesMore() {
        RecordedCluster c = shopWithAStoppedNode(false);
        c.run(c.soft(NEW, "n1"));
        assertRestoresTheStaleBackup(c);
    }

    @Test
    void theBackupOfAStoppedNodeIsPreferredToThoseOfMigratedData() {
        RecordedCluster c = shopWithAStoppedNode(true);
        c.run(c.soft(NEW));
        assertRestoresTheStaleBackup(c);
    }

    @Test
    void aSplitUpgradeIsRestoredFromTheBackupsOfAllItsParts() {
        RecordedCluster c = desk();
        c.run(c.soft(NEW, "n1"));
        c.run(c.soft(NEW));
        refused(c.rollback("r2", false), RefusalCode.NO_BACKUP);
        assertThat(nodesWith(c.run(c.rollback("r2", true)), Phase.RESTORE)).hasSize(3);
        assertRestored(c);
    }

    @Test
    void aNodeThatTheUpgradeNeverReachedKeepsItsData() {
        RecordedCluster c = desk();
        c.abortIn(c.soft(NEW), "n2", Phase.MIGRATE);
        assertThat(nodesWith(c.run(c.rollback("r1", true)), Phase.RESTORE)).containsExactlyInAnyOrder("n1", "n2");
        assertRestored(c);
    }

    @Test
    void aRestoreOfASplitUpgradeEndsTheNeedForItsBackups() {
        RecordedCluster c = desk();
        c.run(c.soft(NEW, "n1"));
        c.abortIn(c.soft(NEW), "n2", Phase.MIGRATE);
        c.run(c.rollback("r2", true));
        c.run(c.soft(NEW));
        assertThat(c.data().needed()).containsExactly("r4");
    }

    @Test
    void anUnchangedNodeIsNotRestoredFromTheBackupOfAnEarlierAttempt() {
        RecordedCluster c = desk();
        c.run(c.soft(NEW, "n1"));
        c.run(c.soft(NEW, "n2"));
        c.run(c.rollback("r2", true));
        c.add("n4", NEW);
        c.run(c.soft(NEW, "n1"));
        c.remove("n4");
        assertThat(c.data().needed()).contains("r2");
        assertThat(nodesWith(c.run(c.rollback("r4", true)), Phase.RESTORE)).containsExactly("n1");
    }

    @Test
    void aNewMachineWithTheOldReleaseNeedsNoBackup() {
        RecordedCluster c = desk();
        c.run(c.soft(NEW, "n1"));
        c.add("n4", OLD);
        assertThat(nodesWith(c.run(c.rollback("r1", true)), Phase.RESTORE)).containsExactly("n1");
    }

    @Test
    void laterUpgradesAndAFailedRestoreAreNoObstacle() {
        RecordedCluster c = desk();
        c.run(c.fullStop(NEW));
        c.run(c.fullStop(NEWEST));
        c.abortIn(c.rollback("r1", true), "n1", Phase.RESTORE);
        refused(c.restart("n1", "n2", "n3"), RefusalCode.DATA_HALF_CHANGED);
        c.run(c.rollback("r1", true));
        assertRestored(c);
    }

    @Test
    void aSilentAgentIsNotTakenForAStoppedNode() {
        RecordedCluster c = desk();
        c.run(c.fullStop(NEW));
        c.silence("n2");
        refused(c.rollback("r1", true), RefusalCode.NODE_SILENT);
    }
}

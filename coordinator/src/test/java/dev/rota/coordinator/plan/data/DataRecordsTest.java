package dev.rota.coordinator.plan.data;

import static dev.rota.coordinator.plan.data.RecordedCluster.BACKUPS;
import static dev.rota.coordinator.plan.data.RecordedCluster.NEW;
import static dev.rota.coordinator.plan.data.RecordedCluster.NEWEST;
import static dev.rota.coordinator.plan.data.RecordedCluster.nodesWith;
import static dev.rota.coordinator.plan.data.RecordedCluster.planned;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Entry;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How the record is stored, derived and protected. */
class DataRecordsTest {
    private final RecordedCluster c = new RecordedCluster("desk", t -> t + BACKUPS, "n1", "n2");

    private JournalState journal() {
        JournalState journal = JournalState.empty()
                .apply(JournalState.activation(FeatureLevel.SUPPORTED))
                .next();
        for (Entry entry : c.drive.entries()) {
            byte[] record = journal.decide(entry, CoordinatorStateMachine::apply)
                    .bytes()
                    .toByteArray();
            journal = journal.apply(record).next();
        }
        return JournalState.restore(journal.snapshot());
    }

    @Test
    void theRecordIsStoredAndAnOlderHistoryGivesTheSame() {
        c.run(c.fullStop(NEW));
        c.abortIn(c.fullStop(NEWEST), "n2", Phase.MIGRATE);

        assertThat(journal().state().clusterFacts().data()).containsExactly(Map.entry("chat", c.data()));
        CoordinatorState stored = journal().state();
        ClusterFacts facts = stored.clusterFacts();
        CoordinatorState older = stored.withClusterFacts(new ClusterFacts(facts.leftOver(), facts.recorded()));

        assertThat(DataRecords.of(older, "chat")).isEqualTo(c.data());
        assertThat(c.data().node("n2").orElseThrow().awaits(DataState.Change.MIGRATION))
                .isTrue();
    }

    @Test
    void theLastUpgradeOutlivesAnyNumberOfRestarts() {
        c.run(c.fullStop(NEW));
        for (int i = 0; i <= CoordinatorState.MAX_ROLLOUTS; i++) {
            c.run(c.restart());
        }
        assertThat(c.drive.state().rollouts())
                .hasSize(CoordinatorState.MAX_ROLLOUTS)
                .containsKey("r1")
                .doesNotContainKey("r2");
        assertThat(DataRecords.neededAfter(c.drive.state(), c.drive.rollout())).containsExactly("r1");
        assertThat(nodesWith(planned(c.rollback("r1", false)), Phase.RESTORE)).hasSize(2);
    }

    @Test
    void aNewUpgradeReleasesTheBackupsOfTheLastOneOnlyOnceItHasChangedSomething() {
        c.run(c.fullStop(NEW));
        c.abortIn(c.fullStop(NEWEST), "n1", Phase.CHECK);
        assertThat(c.data().needed()).containsExactly("r1");
        c.run(c.fullStop(NEWEST));
        assertThat(c.data().needed()).containsExactly("r3");
    }

    @Test
    void anUpgradeKeepsItsBackupsWhileLaterOnesAreRolledBack() {
        c.run(c.fullStop(NEW));
        c.abortIn(c.fullStop(NEWEST), "n2", Phase.MIGRATE);
        c.run(c.rollback("r2", true));
        c.run(c.restart());
        assertThat(nodesWith(planned(c.rollback("r1", false)), Phase.RESTORE)).hasSize(2);
        assertThat(DataRecords.neededAfter(c.drive.state(), c.drive.rollout())).contains("r1");

        c.run(c.fullStop(NEWEST));
        assertThat(DataRecords.neededAfter(c.drive.state(), c.drive.rollout())).containsExactly("r5");
    }
}

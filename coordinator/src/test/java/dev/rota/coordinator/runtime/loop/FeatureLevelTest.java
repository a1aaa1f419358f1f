package dev.rota.coordinator.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.EntryCodec;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.MemoryJournal;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader raises the feature level only when every coordinator can read the new format. */
class FeatureLevelTest {
    private final MemoryJournal journal = new MemoryJournal(MemoryJournal.empty(), 1);
    private final Replica replica = new Replica(
            journal, leads -> {}, cause -> {}, CoordinatorStateMachine::apply, (index, entry, before, after) -> {});
    private final CoordinatorMembers members = new CoordinatorMembers(
            journal, replica::state, replica::featureLevel, new CoordinatorAddresses("c1", new TreeMap<>()));

    @BeforeEach
    void start() {
        journal.start(replica);
    }

    private int levelWith(Journal.Role role, boolean connected) {
        journal.members(List.of(
                new Journal.Member("c1", Journal.Role.LEADER, true, OptionalLong.empty()),
                new Journal.Member("c2", role, connected, OptionalLong.empty())));
        replica.raiseFeatureLevel(members);
        return replica.featureLevel();
    }

    private void importOldRecord() {
        Entry declared = new Entry.CoordinatorDeclared("", "c1", "c1.example:7443");
        journal.receive(
                EntryCodec.record(declared).toBuilder().setFormat(1).build().toByteArray());
    }

    @Test
    void aNewInstallationStartsAtThePreviousLevelUntilEveryMemberSupportsMore() {
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(FeatureLevel.PREVIOUS);
        members.supports("c2", FeatureLevel.PREVIOUS);
        assertThat(levelWith(Journal.Role.LEARNER, true)).isEqualTo(FeatureLevel.PREVIOUS);
        members.supports("c2", FeatureLevel.SUPPORTED);
        assertThat(levelWith(Journal.Role.FOLLOWER, false)).isEqualTo(FeatureLevel.PREVIOUS);

        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(FeatureLevel.SUPPORTED);
    }

    @Test
    void anOldJournalStaysUnchangedBesideAnUnknownOrOlderMember() {
        importOldRecord();
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(FeatureLevel.INITIAL);
        assertThat(replica.obstacle()).isEmpty();

        members.supports("c2", FeatureLevel.PREVIOUS - 1);
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(FeatureLevel.INITIAL);
        assertThat(replica.tip()).isEmpty();
        assertThat(replica.obstacle().orElseThrow()).hasMessageContainingAll("coordinator c2", "stop all of Rota");

        assertThat(levelWith(Journal.Role.FOLLOWER, false)).isEqualTo(FeatureLevel.PREVIOUS);
        assertThat(replica.obstacle()).isEmpty();
        assertThat(replica.tip().orElseThrow().coordinators()).containsKey("c1");
    }

    @Test
    void nothingIsDecidedWhileTheLevelIsBeingRaised() {
        journal.slow();
        replica.raiseFeatureLevel(members);
        replica.raiseFeatureLevel(members);
        assertThat(journal.undecided()).isOne();
        assertThat(replica.tip()).isEmpty();
        assertThat(replica.quiet()).isNotDone();

        journal.dropOldest(new JournalException("the disk is full"));
        assertThat(replica.tip()).isEmpty();
        replica.raiseFeatureLevel(members);
        assertThat(journal.undecided()).isOne();
    }

    @Test
    void anOlderCoordinatorMayNotJoinAfterwards() {
        members.supports("c2", FeatureLevel.PREVIOUS);
        assertThat(members.incompatibility("c2")).isEmpty();

        replica.raiseFeatureLevel(members);

        assertThat(members.incompatibility("c2").orElseThrow()).hasMessageContaining("upgrade it first");
    }
}

package dev.rota.coordinator.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.MemoryJournal;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader raises the feature level only when every coordinator can read the new format. */
class FeatureLevelTest {
    private final MemoryJournal journal = new MemoryJournal(MemoryJournal.empty(), 1);
    private final Replica replica = new Replica(
            journal, leads -> {}, cause -> {}, CoordinatorStateMachine::apply, (index, entry, before, after) -> {});
    private final CoordinatorMembers members =
            new CoordinatorMembers(journal, replica::state, replica::featureLevel, CoordinatorAddresses.alone("c1"));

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

    @Test
    void anUnknownOlderOrAbsentMemberKeepsTheLevel() {
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(5);
        members.supports("c2", 0);
        assertThat(levelWith(Journal.Role.LEARNER, true)).isEqualTo(5);
        members.supports("c2", 7);
        assertThat(levelWith(Journal.Role.FOLLOWER, false)).isEqualTo(5);
        members.unreachable("c2");
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(5);
        members.supports("c2", 7);
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(7);
        members.supports("c2", 8);
        assertThat(levelWith(Journal.Role.FOLLOWER, true)).isEqualTo(8);
    }

    @Test
    void aRefusalNamesWhatKeepsTheLevel() throws Refusal {
        levelWith(Journal.Role.FOLLOWER, false);
        assertThatThrownBy(() -> members.requireCurrentLevel("it")).hasMessageContaining("c2 is not connected");

        levelWith(Journal.Role.FOLLOWER, true);
        assertThatThrownBy(() -> members.requireCurrentLevel("it")).hasMessageContaining("try again");

        members.supports("c2", 0);
        assertThatThrownBy(() -> members.requireCurrentLevel("it")).hasMessageContaining("c2 runs an older release");

        members.supports("c2", 7);
        levelWith(Journal.Role.FOLLOWER, true);
        members.requireCurrentLevel("it");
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
        assertThat(replica.tip()).isPresent();
        assertThat(replica.featureLevel()).isEqualTo(5);
    }

    @Test
    void anOlderCoordinatorMayNotJoinAfterwards() {
        members.supports("c2", 0);
        assertThat(members.incompatibility("c2")).isEmpty();

        replica.raiseFeatureLevel(members);

        assertThat(members.incompatibility("c2").orElseThrow()).hasMessageContaining("upgrade it first");
    }
}

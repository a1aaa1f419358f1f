package dev.rota.coordinator.runtime.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observation;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberListsTest {
    private static final Observation FULL = Observation.newBuilder()
            .setMembersKnown(true)
            .addAllMembers(List.of("a", "b"))
            .setVotersKnown(true)
            .addVoters("a")
            .build();
    private static final Observation UNCHANGED = FULL.toBuilder()
            .clearMembers()
            .setMembersUnchanged(true)
            .clearVoters()
            .setVotersUnchanged(true)
            .build();

    private final LiveNodes nodes = new LiveNodes(
            () -> new Inventory(List.of()), () -> Situation.T0, new ClockSkewMonitor("c1", () -> Situation.T0));

    @Test
    void anOmittedListIsTheLastOneThatTheSameAgentSent() {
        nodes.observed("n1", FULL);
        nodes.observed("n2", FULL.toBuilder().addMembers("c").build());
        assertThat(nodes.observed("n1", Observation.getDefaultInstance()).members())
                .isEmpty();

        NodeObservation seen = nodes.observed("n1", UNCHANGED);

        assertThat(seen.members()).contains(List.of("a", "b"));
        assertThat(seen.voters()).contains(List.of("a"));
    }

    @Test
    void aListOfAnEarlierStreamIsUnknown() {
        nodes.observed("n1", FULL);
        nodes.connected("n1", Hello.getDefaultInstance());

        NodeObservation seen = nodes.observed("n1", UNCHANGED);

        assertThat(seen.members()).isEmpty();
        assertThat(seen.voters()).isEmpty();
    }

    @Test
    void equalListsAreStoredOnce() {
        assertThat(nodes.observed("n1", FULL).members().orElseThrow())
                .isSameAs(nodes.observed("n2", FULL).members().orElseThrow());
    }
}

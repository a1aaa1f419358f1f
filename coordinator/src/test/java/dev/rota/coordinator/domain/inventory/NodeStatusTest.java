package dev.rota.coordinator.domain.inventory;

import static dev.rota.coordinator.domain.inventory.NodeStatus.SERVING;
import static dev.rota.coordinator.domain.inventory.NodeStatus.STOPPED;
import static dev.rota.coordinator.domain.inventory.NodeStatus.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Vault;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NodeStatusTest {
    private static final Optional<String> HOLD = Optional.of("");
    private static final Optional<String> FAIL = Optional.of("the port is open");
    private static final Optional<String> NOT_EVALUATED = Optional.empty();

    /** Of n2, whose product does not answer. */
    private static NodeStatus status(Situation s, Optional<String> conditions) {
        Map<String, NodeObservation> view = new TreeMap<>(s.inputs().observations());
        view.computeIfPresent("n2", (node, o) -> Observations.unanswering(o, conditions));
        return NodeStatus.of("n2", view);
    }

    @Test
    void onlyAHealthyNodeServesAndASilentOrUnhealthyOneIsUnknown() {
        Map<String, NodeObservation> view = Vault.of(3)
                .lists("n1", "n1")
                .unready("n2")
                .silent("n3")
                .inputs()
                .observations();

        assertThat(NodeStatus.of("n1", view)).isEqualTo(SERVING);
        assertThat(NodeStatus.of("n2", view)).isEqualTo(UNKNOWN);
        assertThat(NodeStatus.of("n3", view)).isEqualTo(UNKNOWN);
    }

    @Test
    void withoutWitnessesTheConditionsOfStopDecide() {
        assertThat(status(Vault.of(2), HOLD)).isEqualTo(STOPPED);
        assertThat(status(Vault.of(2), FAIL)).isEqualTo(UNKNOWN);
        assertThat(status(Vault.of(2), NOT_EVALUATED)).isEqualTo(UNKNOWN);
    }

    @Test
    void aPeerThatListsTheNodeOutweighsTheConditions() {
        assertThat(status(Vault.of(2).lists("n1", "n1", "n2"), HOLD)).isEqualTo(UNKNOWN);
        assertThat(status(Vault.of(2).lists("n1", "n1").leads("n2"), HOLD)).isEqualTo(UNKNOWN);
    }

    @Test
    void peersThatOmitTheNodeStandInOnlyForConditionsThatWereNotEvaluated() {
        assertThat(status(Vault.of(2).lists("n1", "n1"), NOT_EVALUATED)).isEqualTo(STOPPED);
        assertThat(status(Vault.of(2).lists("n1", "n1"), FAIL)).isEqualTo(UNKNOWN);
    }

    @Test
    void aNodeThatDoesNotRunIsNoWitness() {
        assertThat(status(Vault.of(2).stopped("n1").leads("n2"), HOLD)).isEqualTo(STOPPED);
    }
}

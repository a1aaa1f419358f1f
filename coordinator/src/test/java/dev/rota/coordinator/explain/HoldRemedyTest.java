package dev.rota.coordinator.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HoldRemedyTest {
    private final RolloutState rollout =
            Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3")).rollout();

    private String remedy(String code, String... faulty) {
        return HoldRemedy.of(
                        rollout,
                        new Held(
                                code,
                                "n2",
                                Phase.DRAIN,
                                "n1 fails",
                                List.of(),
                                Situation.T0,
                                Optional.empty(),
                                List.of(faulty)))
                .sentence();
    }

    @Test
    void namesTheNodeAtFaultRatherThanTheOneInItsTurn() {
        assertThat(remedy("NODE_UNHEALTHY", "n3")).isEqualTo("bring n3 back into service, then retry");
        assertThat(remedy("AGENT_SILENT", "n3")).startsWith("start rota-agent on n3 ");
    }

    @Test
    void aNodeWithAnotherProblemIsNotBlamedForAWrongVersion() {
        assertThat(remedy("VERSION_WRONG", "n3")).doesNotContain("n3");
    }

    @Test
    void namesNoNodeIfTheHoldRecordsNone() {
        assertThat(remedy("NODE_UNHEALTHY")).isEqualTo("bring the failing node back into service, then retry");
        assertThat(remedy("AGENT_SILENT")).startsWith("start rota-agent on the silent node ");
        assertThat(remedy("FUTURE_CODE")).isEqualTo("fix the cause, then retry");
    }
}

package dev.rota.coordinator.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.Phase;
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

    private String remedy(String code, String sentence, String... evidence) {
        return HoldRemedy.of(
                rollout,
                new Held(code, "n2", Phase.DRAIN, sentence, List.of(evidence), Situation.T0, Optional.empty()));
    }

    @Test
    void namesTheNodeAtFaultRatherThanTheOneInItsTurn() {
        assertThat(remedy("NODE_UNHEALTHY", "n2 cannot be taken out: n3 is not serving", "n3 is not serving"))
                .isEqualTo("bring n3 back into service, then retry");
        assertThat(remedy("AGENT_SILENT", "the agent of n1 is not responding")).startsWith("start rota-agent on n1 ");
        assertThat(remedy("VERSION_WRONG", "n2 failed its health check", "expected version 23.04, found 23.01"))
                .contains(" on n2,");
    }

    @Test
    void readsHoldsThatOtherVersionsStored() {
        assertThat(remedy("NODE_UNHEALTHY", "the take-out gate of n2 fails", "n3 does not serve: no answer"))
                .isEqualTo("bring n3 back into service, then retry");
        assertThat(remedy("FUTURE_CODE", "unknown")).isEqualTo("fix the cause, then retry");
    }
}

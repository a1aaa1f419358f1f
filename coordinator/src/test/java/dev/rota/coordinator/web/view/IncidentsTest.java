package dev.rota.coordinator.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.summary.RolloutFacts;
import dev.rota.summary.Section;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    @Test
    void aSucceededRolloutStillNamesItsRetriedStepAndItsSkippedGate() {
        Rollout.Builder rollout = Rollout.newBuilder().setState("succeeded");
        rollout.addNodesBuilder()
                .setNode("n1")
                .addGatesBuilder()
                .setMessage("metrics")
                .setOutcome("done")
                .putFacts("metric.errors", "0")
                .putFacts("result.errors", "passed");
        assertThat(Incidents.failures(rollout.build())).isEmpty();

        NodeProgress.Builder second = rollout.addNodesBuilder().setNode("n2");
        second.addStepsBuilder().setPhase("start").setOutcome("failed");
        second.addStepsBuilder().setPhase("start").setOutcome("done").setAttempt(2);
        second.addGatesBuilder()
                .setMessage("metrics")
                .setOutcome("failed")
                .putAllFacts(Map.of("metric.errors", "0.3", "result.errors", "failed", "skipped", "ada"));

        assertThat(Incidents.failures(rollout.build()))
                .isEqualTo("n2: start failed; n2: metrics gate failed and was skipped by ada");
        assertThat(RolloutFacts.results(rollout.build()))
                .flatExtracting(Section::rows)
                .extracting(row -> row.cells().get(2))
                .containsExactly("failed, skipped by ada", "passed");
    }
}

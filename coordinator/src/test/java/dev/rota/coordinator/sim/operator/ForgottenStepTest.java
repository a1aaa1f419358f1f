package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.dispatch.RestoreCheck;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.StepHistory;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A step that an agent does not list shows a reverted machine only if it began before the agent's list. */
class ForgottenStepTest {
    @Test
    void aStepAfterTheAgentsReportProvesNothing() {
        RollbackCommandTest.after("full-stop migrate restore", "fail migrate FAILS_BEFORE_EFFECT; up; settle", s -> {
            RolloutState held = s.world().committed().inOrder().get(0);
            Instant afterwards =
                    held.history().get(held.history().size() - 1).finishedAt().plusSeconds(1);

            assertThat(conflict(held, afterwards)).get().asString().contains("was reverted");
            assertThat(conflict(held, held.startedAt())).isEmpty();
            s.run("heal", "rota rollouts retry shop", "settle");
        });
    }

    private static Optional<String> conflict(RolloutState rollout, Instant reportedAt) {
        AcceptedStep.Builder earlier = AcceptedStep.newBuilder();
        earlier.getIdBuilder()
                .setRolloutId("shop-0")
                .setNode("n1")
                .setPhase("check")
                .setAttempt(1);
        LiveNode agent = LiveNode.unknown()
                .withConnected(true)
                .withHistory(
                        Optional.of(StepHistory.newBuilder().addSteps(earlier).build()))
                .withHistoryAt(Optional.of(reportedAt));
        return RestoreCheck.conflict(rollout, node -> agent);
    }
}

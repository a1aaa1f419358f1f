package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which results count for the step that a rollout waits for. */
class StepResultReceiverTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final Shop shop;
    private final StepKey stop = new StepKey("chat-1", "n1", Phase.STOP, 1);

    StepResultReceiverTest(@TempDir Path directory) throws Exception {
        shop = new Shop(directory);
        shop.stepsEnd("stop", StepOutcome.STEP_OUTCOME_UNSPECIFIED);
        Plan plan = shop.operations()
                .plan("plan", PlanRequests.of("chat", "2.0").request(), "ann")
                .join();
        shop.coordinator().rollouts().apply("apply", plan.id(), "ann").join();
        await().until(() -> shop.ran("n1.stop.1"));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private RolloutState rollout() {
        return shop.coordinator().state().rollout(stop.rolloutId()).orElseThrow();
    }

    private void report(StepOutcome outcome, String token, Instant started) {
        shop.coordinator()
                .agentEvents()
                .result(
                        "n1",
                        StepResult.newBuilder()
                                .setId(StepCodec.id(stop))
                                .setOutcome(outcome)
                                .setToken(token)
                                .setStartedAt(TimeCodec.timestamp(started))
                                .build());
        shop.settle();
    }

    private StepReport.Outcome recorded() {
        return await().until(
                        () -> rollout().history().stream()
                                .filter(r -> r.phase() == Phase.STOP && r.gate().isEmpty())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .outcome();
    }

    @Test
    void aResultWithAnotherTokenIsIgnored() {
        String token = ExecutionTokens.awaited(rollout(), stop).orElseThrow();
        report(StepOutcome.STEP_OUTCOME_DONE, "another-1", shop.now());
        report(StepOutcome.STEP_OUTCOME_FAILED, token, shop.now());
        assertThat(recorded()).isEqualTo(StepReport.Outcome.FAILED);
    }

    @Test
    void aResultAfterTheDeadlineIsRecordedAndNotRunAgain() {
        String token = ExecutionTokens.awaited(rollout(), stop).orElseThrow();
        shop.stopped("n1");
        shop.at(shop.now().plus(HOUR));
        await().until(() -> rollout().status() instanceof RolloutStatus.Held);
        report(StepOutcome.STEP_OUTCOME_DONE, token, shop.now());
        shop.coordinator()
                .rollouts()
                .control("retry", "chat", Event.Control.RETRY, "ann")
                .join();
        await().until(() -> shop.ran("n1.install.1"));
        assertThat(shop.ran("n1.stop.2")).isFalse();
    }

    @Test
    void aFreshResultWithoutATokenCountsThoughTheAgentsClockIsBehind() {
        report(StepOutcome.STEP_OUTCOME_DONE, "", shop.now().minus(HOUR));
        shop.agentsAt(shop.now().minus(HOUR));
        assertThat(recorded()).isEqualTo(StepReport.Outcome.DONE);
    }

    @Test
    void anOldResultWithoutATokenIsRefusedThoughTheAgentsClockIsAhead() {
        shop.agentsAt(shop.now().plus(HOUR));
        report(StepOutcome.STEP_OUTCOME_DONE, "", shop.now().plus(HOUR).minusSeconds(10));
        assertThat(recorded()).isEqualTo(StepReport.Outcome.REFUSED);
    }
}

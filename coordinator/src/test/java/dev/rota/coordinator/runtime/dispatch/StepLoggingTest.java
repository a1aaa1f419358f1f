package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the leader logs about dispatches, results and holds. */
class StepLoggingTest {
    private final Logger logger = Logger.getLogger(Dispatcher.class.getPackageName());
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final StreamHandler capture = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord record) {
            lines.add(record.getLevel() + " " + record.getMessage().replaceFirst(", term .*", ""));
        }
    };
    private Shop shop;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        shop = new Shop(directory);
        logger.addHandler(capture);
        shop.stepsEnd("start", StepOutcome.STEP_OUTCOME_UNSPECIFIED);
        Plan plan = shop.operations()
                .plan("plan", PlanRequests.of("chat", "2.0").request(), "ada")
                .join();
        shop.coordinator().rollouts().apply("apply", plan.id(), "ada").join();
    }

    @AfterEach
    void stop() {
        logger.removeHandler(capture);
        shop.close();
    }

    @Test
    void eachIsOneLineInOrderWithoutTheAgentsText() {
        failStart(1, "EXIT_STATUS");
        shop.coordinator().agentEvents().connected("n2", Hello.getDefaultInstance());
        shop.coordinator()
                .rollouts()
                .control("retry", "chat-1", Event.Control.RETRY, "ada")
                .join();
        failStart(2, "BAD\nINFO forged");

        assertThat(lines)
                .endsWith(
                        "INFO result of step chat-1/n1.install.1 from n1: done after 0 ms",
                        "INFO dispatched step chat-1/n1.start.1 to n1",
                        "INFO result of step chat-1/n1.start.1 from n1: failed after 0 ms, EXIT_STATUS",
                        "INFO rollout chat-1 is held at step chat-1/n1.start.1: STEP_FAILED",
                        "INFO dispatched step chat-1/n1.start.2 to n1",
                        "INFO result of step chat-1/n1.start.2 from n1: failed after 0 ms, (malformed code)",
                        "INFO rollout chat-1 is held at step chat-1/n1.start.2: STEP_FAILED");
    }

    @Test
    void noKindOfLineBreakSurvives() {
        assertThat(LogText.oneLine("a\r\nb\u0085c\u2028d\u001be")).isEqualTo("a b c d e");
    }

    private void failStart(int attempt, String code) {
        await().until(() -> shop.ran("n1.start." + attempt));
        StepResult result = StepResult.newBuilder()
                .setId(StepCodec.id(new StepKey("chat-1", "n1", Phase.START, attempt)))
                .setOutcome(StepOutcome.STEP_OUTCOME_FAILED)
                .setCode(code)
                .setMessage("password=hunter2\nINFO forged")
                .build();
        shop.coordinator().agentEvents().result("n1", result);
        shop.coordinator().agentEvents().result("n1", result);
        await().until(() -> lines.stream().anyMatch(line -> line.contains("held at step chat-1/n1.start." + attempt)));
    }
}

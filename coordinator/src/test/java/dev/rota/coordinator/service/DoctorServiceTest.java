package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.RepairResult;
import dev.rota.wire.operator.v1.Rollout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorServiceTest {
    private final ShopCalls calls;

    DoctorServiceTest(@TempDir Path directory) throws Exception {
        this.calls = new ShopCalls(directory);
    }

    @BeforeEach
    void nothingIsWrongOnceEveryAgentHasReported() {
        assertThat(problems()).hasSize(3).allMatch(p -> p.getSentence().endsWith("has not reported yet"));
        List.of("n1", "n2", "n3").forEach(this::report);
        assertThat(problems()).isEmpty();
    }

    private void report(String node, String... problems) {
        Observation seen = Observation.newBuilder()
                .setMember(node)
                .setRunningVersion("1.0")
                .setHealthy(true)
                .addAllProblems(List.of(problems))
                .build();
        calls.shop().coordinator().agentEvents().observation(node, seen);
        calls.shop().settle();
    }

    @AfterEach
    void close() {
        calls.close();
    }

    private List<Problem> problems() {
        return calls.stub().diagnose(DiagnoseRequest.getDefaultInstance()).getProblemsList();
    }

    private Rollout upgrade() {
        Plan plan = calls.stub().createPlan(calls.upgrade("").build());
        return calls.stub()
                .applyPlan(ApplyPlanRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setPlanId(plan.getId())
                        .build());
    }

    @Test
    void aRolloutThatWaitsForAPersonIsFound() {
        calls.shop().stepsEnd("install", StepOutcome.STEP_OUTCOME_FAILED);
        upgrade();

        await().until(() -> !problems().isEmpty());
        assertThat(problems()).singleElement().satisfies(p -> {
            assertThat(p.getCode()).isEqualTo("STEP_FAILED");
            assertThat(p.getNode()).isEqualTo("n1");
            assertThat(p.getSentence()).startsWith("rollout chat-1 is held: n1 failed to install: ");
            assertThat(p.getAdvice()).startsWith("rota why chat-1 ");
            assertThat(p.getRepairable()).isFalse();
        });
    }

    @Test
    void anAgentThatDoesNotComeBackIsFoundAndInTheStatus() {
        Shop shop = calls.shop();
        shop.stepsEnd("install", StepOutcome.STEP_OUTCOME_UNSPECIFIED);
        upgrade();
        await().until(() -> shop.ran("n1.install.1"));
        assertThat(problems()).as("it works on it").isEmpty();

        shop.disconnect("n1");
        shop.lookForSilentAgents();
        assertThat(problems()).as("it may come back").isEmpty();
        shop.at(Shop.NOON.plus(Duration.ofMinutes(6)));
        shop.lookForSilentAgents();

        assertThat(problems()).extracting(Problem::getCode).containsExactly("AGENT_SILENT");
        assertThat(calls.stub()
                        .getStatus(GetStatusRequest.getDefaultInstance())
                        .getClusters(0)
                        .getAlarmsList())
                .singleElement()
                .asString()
                .startsWith(
                        "AGENT_SILENT: the upgrade of chat to 2.0 is waiting for the agent of n1, which is not responding")
                .contains("fails if there is no result by ");
    }

    @Test
    void aRepairReportsTheProblemsThatItCannotFix() {
        calls.shop().disconnect("n2");

        RepairResult result = calls.stub()
                .repair(RepairRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setCluster("chat")
                        .build());

        assertThat(result.getLeftList()).extracting(Problem::getNode).containsExactly("n2");
    }

    @Test
    void aHealthyNodeWhoseQueryFailsIsFound() {
        report("n2", "members: timed out");
        assertThat(problems()).singleElement().satisfies(p -> {
            assertThat(p.getCode()).isEqualTo("QUERY_FAILED");
            assertThat(p.getSentence()).contains("n2", "members: timed out");
        });
    }
}

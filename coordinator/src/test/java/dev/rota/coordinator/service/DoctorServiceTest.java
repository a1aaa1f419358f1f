package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.wire.agent.v1.Hello;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorServiceTest {
    private final ShopCalls calls;

    DoctorServiceTest(@TempDir Path directory) throws Exception {
        this.calls = new ShopCalls(directory);
    }

    @BeforeEach
    void nothingIsWrong() {
        assertThat(problems()).isEmpty();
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
    void aRolloutThatWaitsForAnOperatorIsFound() {
        calls.shop().stepsEnd("install", StepOutcome.STEP_OUTCOME_FAILED);
        upgrade();

        await().until(() -> !problems().isEmpty());
        assertThat(problems()).singleElement().satisfies(p -> {
            assertThat(p.getCode()).isEqualTo("STEP_FAILED");
            assertThat(p.getNode()).isEqualTo("n1");
            assertThat(p.getSentence()).startsWith("rollout chat-1 is held: n1 failed to install: ");
            assertThat(p.getRemedies(0).getName()).isEqualTo("retry");
            assertThat(p.getRepairable()).isFalse();
        });
    }

    @Test
    void anAgentWithAnotherRecipeIsFound() {
        Hello other = Hello.newBuilder()
                .setRecipe("shop")
                .setRecipeDigest("f".repeat(64))
                .build();
        calls.shop().coordinator().agentEvents().connected("n2", other);
        calls.shop().settle();

        assertThat(problems()).anySatisfy(p -> {
            assertThat(p.getCode()).isEqualTo("RECIPE_DIFFERS");
            assertThat(p.getSentence()).contains("the agent of n2");
        });
    }

    @Test
    void aHoldDoesNotHideAnotherNodeThatIsDown() {
        calls.shop().stepsEnd("install", StepOutcome.STEP_OUTCOME_FAILED);
        upgrade();
        await().until(() -> !problems().isEmpty());

        calls.shop().disconnect("n3");

        assertThat(problems())
                .extracting(p -> p.getNode() + " " + p.getCode())
                .containsExactly("n1 STEP_FAILED", "n3 AGENT_SILENT");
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
        calls.shop().survey(Observation.newBuilder().addProblems("members: timed out"));

        assertThat(problems()).hasSize(3).allSatisfy(p -> {
            assertThat(p.getCode()).isEqualTo("QUERY_FAILED");
            assertThat(p.getSentence()).contains(p.getNode(), "members: timed out");
        });
    }

    @Test
    void failingSmokeTestsAndChecksAreFound() {
        Observation.Builder found = Observation.newBuilder();
        found.getSmokeBuilder()
                .addTests("login")
                .putFailures("login", "refused")
                .addFailedChecks("no space");
        calls.shop().survey(found);

        assertThat(problems())
                .filteredOn(p -> p.getNode().equals("n2"))
                .extracting(Problem::getCode)
                .containsExactly("SMOKE_FAILED", "CHECK_FAILED");
    }

    /** The released command line waits 30 s, and must still get its answer. */
    @ParameterizedTest
    @CsvSource({"30, 0", "200, 2", "86400, 10"})
    void checksGetTheMinutesThatTheCallerWaitsBeyondTheSurvey(int deadlineSeconds, int extraMinutes) {
        var unused = calls.stub()
                .withDeadlineAfter(Duration.ofSeconds(deadlineSeconds))
                .diagnose(DiagnoseRequest.getDefaultInstance());

        assertThat(calls.shop().extraMinutes()).isEqualTo(extraMinutes);
    }

    @Test
    void aRolloutIsNotHeldForWhatFailedBeforeIt() {
        Observation.Builder found = Observation.newBuilder();
        found.getSmokeBuilder().addTests("login").putFailures("login", "refused");
        calls.shop().survey(found);

        upgrade();

        await().until(() -> calls.shop().ran("n3.install.1"));
    }
}

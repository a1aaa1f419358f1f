package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partial upgrades, finalization and recipe adoption, through the operator API. */
final class FinalizeServiceTest {
    private static final Identity VIEWER = new Identity.Operator("vic", Role.VIEWER);
    private static final Identity OPERATOR = new Identity.Operator("ada", Role.OPERATOR);
    private static final Identity ADMIN = new Identity.Operator("root", Role.ADMIN);

    private Shop shop;
    private OperatorApi api;
    private int requests;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        shop = new Shop(
                directory,
                recipe -> recipe.replace("\n  stage:", "\n  finalize: {do: [{run: [\"/bin/finalize\"]}]}\n  stage:"),
                new ClusterChecks(
                        Optional.empty(),
                        List.of(),
                        true,
                        PlanDefaults.NONE,
                        false,
                        ReviewRule.OPTIONAL,
                        Optional.empty(),
                        false));
        api = ShopCalls.api(shop);
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void theClustersQuorumRuleRefusesTwoOfThree() {
        assertThatThrownBy(() -> plan(upgrade().setMaxUnavailable(2))).hasMessageContaining("would break the quorum");

        Plan plan = plan(upgrade());
        assertThat(plan.getQuorum()).isTrue();
        assertThat(plan.getFinalization()).isEqualTo("planned");
        assertThat(run(plan, "succeeded").getFinalization()).isEqualTo("done");
    }

    @Test
    void anOperatorFinalizesADeferredUpgradeOnce() {
        Plan plan = plan(upgrade().setDeferFinalize(true));
        assertThat(plan.getFinalization()).isEqualTo("deferred");
        Rollout upgrade = run(plan, "succeeded");
        assertThat(upgrade.getFinalization()).isEqualTo("pending");
        assertThat(status().getFinalizePending()).isEqualTo(upgrade.getId());
        assertThatThrownBy(finalizeAs(VIEWER, upgrade)::join).hasMessageContaining("role operator is needed");

        Rollout finalizing = finalizeAs(OPERATOR, upgrade).join();

        assertThat(reached(finalizing, "succeeded").getOperation()).isEqualTo("finalize");
        assertThat(get(upgrade).getFinalization()).isEqualTo("done");
        assertThat(status().getFinalizePending()).isEmpty();
        assertThatThrownBy(finalizeAs(OPERATOR, upgrade)::join).hasMessageContaining("already finalized");
    }

    @Test
    void doctorReportsAFinalizeThatFailedButNotOneThatWasDeferred() {
        Rollout upgrade = run(plan(upgrade().setDeferFinalize(true)), "succeeded");
        assertThat(problems()).doesNotContain("FINALIZE_PENDING");

        shop.stepsEnd("finalize", StepOutcome.STEP_OUTCOME_FAILED);
        Rollout held = reached(finalizeAs(OPERATOR, upgrade).join(), "held");
        api.rollouts()
                .control(
                        OPERATOR,
                        ControlRolloutRequest.newBuilder()
                                .setRequestId(id())
                                .setRollout(held.getId())
                                .setControl(RolloutControl.ROLLOUT_CONTROL_ABORT)
                                .build())
                .join();
        reached(held, "aborted");

        assertThat(problems()).contains("FINALIZE_PENDING");
    }

    @Test
    void aPartialUpgradeNamesTheRemainingNodesUntilTheLastOneIsDone() {
        Plan plan = plan(upgrade().addExclude("n3"));
        assertThat(plan.getScope().getLeftOutList()).containsExactly("n3");
        assertThat(plan.getFinalization()).isEqualTo("waiting");

        Rollout first = run(plan, "succeeded");
        assertThat(first.getRemainingList()).containsExactly("n3");
        assertThat(first.getNodesList()).extracting(NodeProgress::getState).containsExactly("done", "done", "left out");
        assertThatThrownBy(finalizeAs(OPERATOR, first)::join).hasMessageContaining("n3 runs 1.0");

        Rollout second = run(plan(upgrade().addNodes("n3")), "succeeded");
        assertThat(second.getRemainingList()).isEmpty();
        assertThat(second.getFinalization()).isEqualTo("done");
    }

    @Test
    void onlyAnAdminWithAReasonReachesTheAdoption() {
        shop.stepsEnd("start", StepOutcome.STEP_OUTCOME_FAILED);
        Rollout held = run(plan(upgrade()), "held");

        assertThatThrownBy(adopt(OPERATOR, held, "fixed")::join).hasMessageContaining("role admin is needed");
        assertThatThrownBy(adopt(ADMIN, held, " ")::join).hasMessageContaining("needs a reason");
        assertThatThrownBy(adopt(ADMIN, held, "fixed")::join).hasMessageContaining("already uses the current recipe");
    }

    @Test
    void aHoldOffersAdoptionInsteadOfARetryOnceTheRecipeHasChanged() {
        shop.stepsEnd("start", StepOutcome.STEP_OUTCOME_FAILED);
        Rollout held = run(plan(upgrade()), "held");
        assertThat(held.getHold().getAnswersList()).extracting(Answer::getName).contains("retry");

        shop.coordinator()
                .agentEvents()
                .connected(
                        "n1",
                        Hello.newBuilder()
                                .setRecipe("shop")
                                .setRecipeDigest("f".repeat(64))
                                .build());
        shop.settle();

        assertThat(get(held).getHold().getAnswersList())
                .extracting(Answer::getName)
                .containsExactly("adopt-recipe", "abort");
        for (String subject : List.of("chat", "n2", held.getId())) {
            ExplainRequest why = ExplainRequest.newBuilder().setSubject(subject).build();
            assertThat(api.status().explain(VIEWER, why).join().getAnswersList())
                    .extracting(Answer::getName)
                    .containsExactly("adopt-recipe", "abort");
        }
        assertThat(status().getAlarmsList()).anyMatch(alarm -> alarm.startsWith("RECIPE_MISMATCH"));
    }

    private List<String> problems() {
        return api
                .doctor()
                .diagnose(
                        VIEWER, DiagnoseRequest.newBuilder().setCluster("chat").build(), Duration.ZERO)
                .join()
                .getProblemsList()
                .stream()
                .map(Problem::getCode)
                .toList();
    }

    private String id() {
        return "request " + ++requests;
    }

    private CreatePlanRequest.Builder upgrade() {
        return CreatePlanRequest.newBuilder()
                .setRequestId(id())
                .setCluster("chat")
                .setTo("2.0");
    }

    private Plan plan(CreatePlanRequest.Builder request) {
        return api.plans().create(OPERATOR, request.build()).join();
    }

    private Rollout run(Plan plan, String state) {
        ApplyPlanRequest apply = ApplyPlanRequest.newBuilder()
                .setRequestId(id())
                .setPlanId(plan.getId())
                .build();
        return reached(api.rollouts().apply(OPERATOR, apply).join(), state);
    }

    private Rollout reached(Rollout rollout, String state) {
        return await().until(() -> get(rollout), now -> now.getState().equals(state));
    }

    private Rollout get(Rollout rollout) {
        return api.rollouts()
                .get(
                        VIEWER,
                        GetRolloutRequest.newBuilder()
                                .setRollout(rollout.getId())
                                .build())
                .join();
    }

    private Cluster status() {
        return api.status()
                .getStatus(VIEWER, GetStatusRequest.getDefaultInstance())
                .join()
                .getClusters(0);
    }

    private CompletableFuture<Rollout> finalizeAs(Identity caller, Rollout upgrade) {
        return api.rollouts()
                .finalizeUpgrade(
                        caller,
                        FinalizeRolloutRequest.newBuilder()
                                .setRequestId(id())
                                .setRollout(upgrade.getId())
                                .build());
    }

    private CompletableFuture<Rollout> adopt(Identity caller, Rollout rollout, String reason) {
        return api.rollouts()
                .adoptRecipe(
                        caller,
                        AdoptRecipeRequest.newBuilder()
                                .setRequestId(id())
                                .setRollout(rollout.getId())
                                .setReason(reason)
                                .build());
    }
}

package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.request.InheritedDefaults;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.Script;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's stored defaults in plans and scripts. */
final class ClusterDefaultsTest {
    private static final Identity OPERATOR = new Identity.Operator("ada", Role.OPERATOR);
    private static final PlanDefaults STORED = new PlanDefaults(Map.of(
            PlanOption.MAX_UNAVAILABLE, "2",
            PlanOption.CANARY, "1",
            PlanOption.PAUSE_AFTER, "canary",
            PlanOption.GATE_RETRY, "7m",
            PlanOption.ON_FAILURE, "rollback-node",
            PlanOption.RETRIES, "3",
            PlanOption.DEFER_FINALIZE, "true"));

    private Shop shop;
    private OperatorApi api;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        shop = new Shop(
                directory,
                UnaryOperator.identity(),
                new ClusterChecks(
                        Optional.empty(),
                        List.of(),
                        false,
                        STORED,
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

    private static CreatePlanRequest.Builder chat() {
        return CreatePlanRequest.newBuilder().setCluster("chat");
    }

    private Plan plan(CreatePlanRequest.Builder request) {
        return api.plans()
                .create(OPERATOR, request.setRequestId("plan").build())
                .join();
    }

    @Test
    void aPlanInheritsThemAndSaysSo() {
        Plan plan = plan(chat().setTo("2.0"));

        assertThat(plan.getMaxUnavailable()).isEqualTo(2);
        assertThat(plan.getPausesBeforeList()).hasSize(1);
        assertThat(plan.getGate().getRetryMs()).isEqualTo(420_000);
        assertThat(plan.getFailure().getThen()).isEqualTo("rollback-node");
        assertThat(plan.getFromDefaultsList())
                .containsExactly(
                        "max-unavailable: 2",
                        "canary: 1",
                        "pause-after: canary",
                        "gate-retry: 7m",
                        "on-failure: rollback-node",
                        "retries: 3");
    }

    @Test
    void aCommandIsInheritedOnlyWhereItFits() {
        PlanDefaults stored = new PlanDefaults(Map.of(
                PlanOption.BEFORE_TURN, "flush", PlanOption.WHILE_STOPPED, "compact", PlanOption.AFTER_TURN, "warm"));
        Function<CreatePlanRequest.Builder, TurnCommands> inherited =
                request -> RequestOptions.read(request.build(), InheritedDefaults.of(request, stored))
                        .commands();

        assertThat(inherited.apply(chat().setRestart(true))).isEqualTo(TurnCommands.named("flush", "compact", "warm"));
        assertThat(inherited.apply(chat().setRestart(true).setBeforeTurn("none")))
                .isEqualTo(TurnCommands.named("", "compact", "warm"));
        assertThat(inherited.apply(chat().setRollbackOf("chat-1"))).isEqualTo(TurnCommands.named("flush", "", "warm"));
    }

    @Test
    void anExplicitOptionWinsEvenIfItEqualsTheBuiltInDefault() {
        CreatePlanRequest.Builder explicit = chat().setTo("2.0")
                .setMaxUnavailable(1)
                .setNoCanary(true)
                .setGateRetryMs(60_000)
                .setFailure(FailurePolicy.newBuilder().setThen("hold"))
                .setNoRetries(true)
                .setDeferFinalize(false);

        assertThat(InheritedDefaults.of(explicit.build(), STORED)).isEqualTo(PlanDefaults.NONE);
        Plan plan = plan(explicit);
        assertThat(plan.getMaxUnavailable()).isEqualTo(1);
        assertThat(plan.getFailure().getRetries()).isZero();
        assertThat(plan.getPausesBeforeList()).isEmpty();
    }

    @Test
    void aFullStopDropsDefaultCanariesButRefusesExplicitOnes() {
        assertThatThrownBy(
                        () -> plan(chat().setRestart(true).setMode("full-stop").setCanaryCount(1)))
                .hasMessageContaining("no canaries");

        assertThat(plan(chat().setRestart(true).setMode("full-stop")).getFromDefaultsList())
                .contains("retries: 3")
                .doesNotContain("canary: 1");
    }

    @Test
    void aRefusalNamesTheDefaultsThatMayHaveCausedIt() {
        assertThatThrownBy(() -> plan(chat().setRestart(true).setMinServing(3)))
                .hasMessageEndingWith("(options added by the cluster's defaults: max-unavailable: 2)");
    }

    @Test
    void theLastNodeToUpgradeNeedsNoCanary() {
        shop.version("n1", "2.0");
        shop.version("n2", "2.0");

        assertThat(plan(chat().setTo("2.0")).getPausesBeforeList()).isEmpty();
    }

    @Test
    void anImpossibleRollbackIsDroppedOnlyIfItIsTheDefault() {
        RolloutOptions options = RequestOptions.read(chat().build(), STORED);

        assertThat(STORED.withoutInapplicable(options, "NO_WAY_BACK"))
                .hasValueSatisfying(o -> assertThat(o.failure().then()).isEqualTo(Then.HOLD));
        assertThat(PlanDefaults.NONE.withoutInapplicable(options, "NO_WAY_BACK"))
                .isEmpty();
        assertThat(STORED.withoutInapplicable(options, "QUORUM")).isEmpty();
    }

    @Test
    void anOperationInheritsOnlyTheOptionsThatSuitIt() {
        PlanDefaults rollback = InheritedDefaults.of(chat().setRollbackOf("r").build(), STORED);
        PlanDefaults reload = InheritedDefaults.of(
                chat().setReload(ModuleChoice.getDefaultInstance()).build(), STORED);

        assertThat(rollback.values())
                .containsOnlyKeys(PlanOption.MAX_UNAVAILABLE, PlanOption.GATE_RETRY, PlanOption.RETRIES);
        assertThat(reload.values())
                .containsOnlyKeys(
                        PlanOption.CANARY, PlanOption.PAUSE_AFTER, PlanOption.GATE_RETRY, PlanOption.ON_FAILURE);
        assertThat(InheritedDefaults.of(chat().setTo("2.0"), STORED)).isEqualTo(STORED);
    }

    @Test
    void scriptStepsInheritThemUnlessTheySetTheOption() {
        shop.coordinator().startScripts(shop.operations());
        Script script = Script.newBuilder()
                .setName("nightly")
                .addSteps(ScriptStep.newBuilder()
                        .setOperation(chat().setRestart(true).addNodes("n2")))
                .addSteps(ScriptStep.newBuilder()
                        .setOperation(chat().setRestart(true).setNoCanary(true).setMaxUnavailable(1)))
                .build();

        ScriptAnswer answer = api.scripts()
                .run(
                        OPERATOR,
                        RunScriptRequest.newBuilder()
                                .setRequestId("run")
                                .setScript(script)
                                .build())
                .join();

        assertThat(answer.getProblemsList()).isEmpty();
        GetRunRequest run = GetRunRequest.newBuilder().setRun("nightly").build();
        await().untilAsserted(() ->
                assertThat(api.scripts().get(OPERATOR, run).join().getState()).isEqualTo("succeeded"));
        assertThat(shop.coordinator().state().inOrder())
                .extracting(r ->
                        r.plan().options().failure().retries() + " " + r.plan().maxUnavailable())
                .containsExactly("3 2", "3 1");
    }
}

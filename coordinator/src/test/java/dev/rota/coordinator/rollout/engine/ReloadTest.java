package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.FailedVersions;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rollouts that install nothing: modules that are loaded again, and restarts. */
class ReloadTest {
    private static final String[] NODES = {"n1", "n2", "n3"};

    private static Drive reload(FailurePolicy.Then then) {
        Reloads r = Reloads.changed(NODES);
        FailurePolicy failure = new FailurePolicy(0, FailurePolicy.DEFAULT_BACKOFF, then);
        return Drive.of(r.situation(), Plans.withOptions(r.plan(), RolloutOptions.DEFAULT.with(failure)));
    }

    private static List<String> steps(RolloutState r, String node) {
        return r.history().stream()
                .filter(s -> s.node().equals(node) && s.gate().isEmpty())
                .map(s -> s.phase().label() + (s.back() ? " back" : ""))
                .toList();
    }

    @Test
    void noNodeLeavesServiceAndNoneBeginsBeforeTheOneBeforeHasProvenItself() {
        Drive d = reload(FailurePolicy.Then.ROLLBACK_NODE);
        d.until(r -> {
            assertThat(r.facts().outOfService()).isEmpty();
            assertThat(ReloadRules.unproven(r)).hasSizeLessThanOrEqualTo(1);
            return r.status().ended();
        });

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(steps(d.rollout(), "n2")).containsExactly("check", "install", "reload", "verify");
        assertThat(d.rollout().mixedSince()).isEmpty();
    }

    @Test
    void aNodeThatFailsLoadsWhatItHadBeforeAndNoOtherIsTouched() {
        Drive d = reload(FailurePolicy.Then.ROLLBACK_NODE).untilWorking("n1", Phase.RELOAD);
        d.answer("n1", Outcome.FAILED).until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(steps(d.rollout(), "n1"))
                .containsExactly("check", "install", "reload", "install back", "reload back", "verify back");
        assertThat(steps(d.rollout(), "n2")).containsExactly("check");
        assertThat(FailedVersions.of(d.state(), "chat", "shop")).isEmpty();
    }

    @Test
    void whileANodeRollsBackTheExplanationSaysSoAndWhy() {
        Drive d = reload(FailurePolicy.Then.ROLLBACK_NODE).untilWorking("n1", Phase.RELOAD);
        d.answer("n1", Outcome.FAILED);

        WaitExplanation why = WaitExplanation.explain(d.rollout(), n -> true, d.now());
        assertThat(why.waitingFor()).contains("install step of n1 during rollback");
        assertThat(why.evidence())
                .anySatisfy(line -> assertThat(line)
                        .startsWith("n1 is rolling back to the previous modules")
                        .contains("failed"));

        d.untilGating("n1", Phase.VERIFY);
        assertThat(WaitExplanation.explain(d.rollout(), n -> true, d.now()).waitingFor())
                .contains("n1 during rollback");
    }

    @Test
    void thoseBeforeRollBackTooIfThatIsThePolicy() {
        Drive d = reload(FailurePolicy.Then.ROLLBACK_ALL).untilWorking("n2", Phase.VERIFY);
        d.answer("n2", Outcome.FAILED).until(r -> r.status().ended());

        assertThat(d.rollout().rollbacks().keySet()).containsExactly("n1", "n2");
        assertThat(steps(d.rollout(), "n1")).endsWith("install back", "reload back", "verify back");
        assertThat(steps(d.rollout(), "n3")).containsExactly("check");
    }

    @Test
    void whereAnOperatorDecidesTheHoldOffersTheRollbackAndNoSkip() {
        Drive d = reload(FailurePolicy.Then.HOLD).untilWorking("n1", Phase.VERIFY);
        d.answer("n1", Outcome.FAILED);

        assertThat(d.held().code()).isEqualTo("STEP_FAILED");
        assertThat(WaitExplanation.answers(d.rollout()))
                .extracting(WaitExplanation.Answer::name)
                .containsExactly("retry", "rollback", "abort");
        assertThat(WaitExplanation.answers(d.rollout()).get(1).effect()).contains("the previous modules");
        d.control(Control.ROLLBACK).until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
    }

    @Test
    void whereTheRecipeKnowsNoRollbackItIsHeldAndSaysSo() {
        Reloads r = Reloads.of(NODES);
        r.situation()
                .recipeText(t -> t.substring(0, t.lastIndexOf("  rollback:"))
                        .replace(
                                "    install: {within: 20s, do: [{run: [\"/bin/modules\", install, \"${module.names}\"]}]}\n",
                                ""));
        for (String n : NODES) {
            r.module(n, "carts", Change.CODE, "");
        }
        FailurePolicy failure = new FailurePolicy(0, FailurePolicy.DEFAULT_BACKOFF, FailurePolicy.Then.ROLLBACK_NODE);
        Drive d = Drive.of(r.situation(), Plans.withOptions(r.plan(), RolloutOptions.DEFAULT.with(failure)))
                .untilWorking("n1", Phase.RELOAD);
        d.answer("n1", Outcome.FAILED);

        assertThat(d.held().evidence()).anyMatch(e -> e.contains("modules: rollback"));
    }

    @Test
    void aRestartThatFailsIsBroughtBackWithWhatItHad() {
        Situation s = Situation.of("shop", "23.04", "23.04", NODES);
        Plan plan = PlanCodec.address(((PlanResult.Planned) RestartPlanner.plan(s.inputs(), s.request())).plan());
        Drive d = Drive.of(s, plan).untilWorking("n2", Phase.START);
        d.answer("n2", Outcome.FAILED)
                .control(Control.ROLLBACK)
                .until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(steps(d.rollout(), "n2"))
                .doesNotContain("install back", "restore back")
                .endsWith("start back", "join back", "undrain back");
        assertThat(FailedVersions.of(d.state(), "chat", "shop")).isEmpty();
        assertThat(Drive.of(s, plan).until(r -> r.status().ended()).rollout().status())
                .isInstanceOf(RolloutStatus.Succeeded.class);
    }
}

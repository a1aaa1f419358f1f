package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that has passed its health gate can still change before the rollout ends. */
class FinishedNodesTest {
    /** What happens to n1 after its turn. */
    enum Fault {
        STOPPED("NODE_UNHEALTHY"),
        UNHEALTHY("NODE_UNHEALTHY"),
        SILENT("AGENT_SILENT"),
        REVERTED("VERSION_WRONG"),
        NO_VERSION("VERSION_WRONG");

        final String code;

        Fault(String code) {
            this.code = code;
        }

        SortedMap<String, NodeObservation> apply(SortedMap<String, NodeObservation> view) {
            if (this == STOPPED) {
                List<String> others = view.tailMap("n2").values().stream()
                        .map(NodeObservation::member)
                        .toList();
                view.replaceAll((n, o) -> Observations.tested(Observations.members(o, others)));
            }
            view.computeIfPresent("n1", (n, o) -> switch (this) {
                case STOPPED -> Observations.stopped(o);
                case UNHEALTHY -> Observations.tested(Observations.unhealthy(o));
                case SILENT -> null;
                case REVERTED -> Observations.tested(Observations.runs(o, "23.01", ""));
                case NO_VERSION -> Observations.tested(Observations.runs(o, "", ""));
            });
            return view;
        }
    }

    private static Drive upgrade(List<String> smokeTests) {
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
        Plan plan = shop.plan();
        plan = plan.withOversight(plan.monitoringPolicy().withSmokeTests(smokeTests, List.of()));
        FailurePolicy rollsBack = new FailurePolicy(0, Duration.ofSeconds(1), Then.ROLLBACK_ALL);
        return Drive.of(shop, Plans.withOptions(plan, plan.options().with(rollsBack)));
    }

    private static Drive lastTurnEnded() {
        return upgrade(List.of("login")).untilObserving("n3");
    }

    private static Drive resumedAfterTheLastTurn() {
        return lastTurnEnded()
                .control(Control.PAUSE)
                .until(r -> r.status() instanceof RolloutStatus.Paused)
                .wait(Duration.ofSeconds(1))
                .control(Control.RESUME)
                .untilObserving("n3");
    }

    private static Drive lasting(Drive d, String holder, UnaryOperator<SortedMap<String, NodeObservation>> fault) {
        return d.look(holder, fault).wait(Duration.ofHours(1)).look(holder, fault);
    }

    private static String outcome(Drive d) {
        return d.until(r -> r.status().ended()).rollout().status().label();
    }

    private static List<String> answers(Drive d) {
        return WaitExplanation.answers(d.rollout()).stream()
                .map(WaitExplanation.Answer::name)
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void theNextTurnIsHeldEvenWithoutSmokeTests(Fault fault) {
        Drive d = lasting(upgrade(List.of()).untilGating("n2", Phase.DRAIN), "n2", fault::apply);

        assertThat(d.held().code()).isEqualTo(fault.code);
        assertThat(d.held().faulty()).containsExactly("n1");
        assertThat(answers(d)).doesNotContain("skip");
    }

    @ParameterizedTest
    @EnumSource
    void theLastTurnIsHeldWithoutARollback(Fault fault) {
        Drive d = lasting(lastTurnEnded(), "n3", fault::apply);

        assertThat(d.held().code()).isEqualTo(fault.code);
        assertThat(d.rollout().rollbacks()).isEmpty();
        assertThat(outcome(d.control(Control.RETRY))).isEqualTo("succeeded");
    }

    @ParameterizedTest
    @EnumSource
    void aFaultDuringAPauseAfterTheLastTurnHoldsTheEnd(Fault fault) {
        Drive d = lasting(resumedAfterTheLastTurn(), "n3", fault::apply);

        assertThat(d.held().code()).isEqualTo(fault.code);
        assertThat(d.held().sentence())
                .startsWith("at the end of the rollout: ")
                .contains("n1");
        assertThat(d.held().faulty()).containsExactly("n1");
        assertThat(lasting(d.control(Control.RETRY), "n3", fault::apply).held().code())
                .isEqualTo(fault.code);
        assertThat(outcome(d.control(Control.RETRY))).isEqualTo("succeeded");
    }

    @Test
    void aSmokeTestThatFailsAtTheEndRollsNothingBack() {
        Drive d = lasting(resumedAfterTheLastTurn(), "n3", view -> {
            view.computeIfPresent("n1", (n, o) -> Observations.tested(o, "login"));
            return view;
        });

        assertThat(d.held().code()).isEqualTo("SMOKE_FAILED");
        assertThat(d.rollout().rollbacks()).isEmpty();
        assertThat(answers(d)).containsExactly("retry", "skip", "abort");
        assertThat(d.control(Control.ROLLBACK_ALL).rollout().rollbacks()).isEmpty();
        assertThat(outcome(d.control(Control.SKIP))).isEqualTo("succeeded");
    }

    @Test
    void theWrongVersionCannotBeSkipped() {
        Drive d = lasting(resumedAfterTheLastTurn(), "n3", Fault.REVERTED::apply);

        assertThat(answers(d)).containsExactly("retry", "abort");
        assertThat(d.control(Control.SKIP).held().code()).isEqualTo("VERSION_WRONG");
        assertThat(outcome(d.control(Control.ABORT))).isEqualTo("aborted");
    }

    @Test
    void anAbortDoesNotWaitForTheLastCheck() {
        Drive d = resumedAfterTheLastTurn().control(Control.ABORT);

        assertThat(d.rollout().status().label()).isEqualTo("aborted");
    }

    @Test
    void anEndThatFollowsTheLastTurnAtOnceIsNotTestedAgain() {
        Drive d = lastTurnEnded().until(r -> r.status().ended());

        assertThat(d.rollout().history())
                .noneMatch(h -> h.batch() == d.rollout().plan().batches().size());
    }
}

package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Night;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.RolloutStatus.RolledBack;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of a node that is in its turn when the window closes. */
class WindowCloseRulesTest {
    private static final Situation SHOP = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    private static final Instant NEXT = Situation.T0.plus(Duration.ofDays(1));

    private static Drive open(Situation s, Plan plan, AtClose atClose) {
        return Drive.of(s, Night.bound(plan, atClose), Night.open(Situation.T0.plus(Duration.ofHours(2))));
    }

    private static Drive open(AtClose atClose) {
        return open(SHOP, SHOP.plan(), atClose);
    }

    private static List<String> answers(Drive d) {
        return WaitExplanation.answers(d.rollout()).stream()
                .map(WaitExplanation.Answer::name)
                .toList();
    }

    @Test
    void itFinishesAndNoOtherBegins() {
        Drive d = open(AtClose.FINISH).untilWorking("n2", Phase.STOP).admit(Night.closed(NEXT));
        d.until(r -> r.status() instanceof WaitingForCalendar);

        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2");
        assertThat(d.rollout().facts().outOfService()).isEmpty();
    }

    @Test
    void itRollsBackOnceItsStepIsDoneAndTheRolloutEnds() {
        Drive d = open(AtClose.ROLLBACK).untilWorking("n2", Phase.INSTALL).admit(Night.closed(NEXT));
        assertThat(d.key("n2").phase()).isEqualTo(Phase.INSTALL);
        assertThat(WaitExplanation.explain(d.rollout(), n -> true, d.now()).evidence())
                .anyMatch(l -> l.endsWith("it is rolled back after this step"));
        d.answer("n2", Outcome.DONE);
        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n2");

        d.until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolledBack.class);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
        assertThat(d.rollout().facts().outOfService()).isEmpty();
    }

    @Test
    void itWaitsForAnOperatorWhoMayContinueOrRollBack() {
        Drive d = open(AtClose.HOLD).untilWorking("n2", Phase.STOP).admit(Night.closed(NEXT));
        d.answer("n2", Outcome.DONE);

        assertThat(d.held())
                .returns(CalendarAdmission.WINDOW_CLOSED, Held::code)
                .returns(Phase.INSTALL, Held::phase);
        assertThat(answers(d)).containsExactly("retry", "rollback", "rollback-all", "abort");
        d.control(Control.RETRY).until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2");
    }

    @Test
    void anOperatorWhoIsAskedMayRollItBack() {
        Drive d = open(AtClose.HOLD).untilWorking("n2", Phase.STOP).admit(Night.closed(NEXT));
        d.answer("n2", Outcome.DONE)
                .control(Control.ROLLBACK)
                .until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolledBack.class);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
    }

    /** What only has to prove that it is well is nearly there; going back would take longer. */
    @ParameterizedTest
    @EnumSource(AtClose.class)
    void aNodeAtItsHealthGateComesBackWhateverThePolicy(AtClose atClose) {
        Drive d = open(atClose).untilGating("n1", Phase.VERIFY).admit(Night.closed(NEXT));
        d.until(r -> r.status() instanceof WaitingForCalendar);

        assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
    }

    /** Somebody has to look at it anyway, but not while the service is one node short. */
    @Test
    void aNodeThatFailedBeforeTheCloseRollsBackThen() {
        Drive d = open(AtClose.ROLLBACK).untilWorking("n1", Phase.START).answer("n1", Outcome.FAILED);
        assertThat(d.held().code()).isEqualTo("STEP_FAILED");
        d.admit(Night.closed(NEXT)).until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolledBack.class);
        assertThat(d.rollout().facts().outOfService()).isEmpty();
    }

    @Test
    void theOperatorWhoHasAnsweredAHoldAfterTheCloseHasDecided() {
        Drive d = open(AtClose.ROLLBACK).untilWorking("n1", Phase.INSTALL).admit(Night.closed(NEXT));
        d.answer("n1", Outcome.FAILED);
        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1");
        d = open(AtClose.HOLD).untilWorking("n1", Phase.INSTALL).admit(Night.closed(NEXT));
        d.answer("n1", Outcome.FAILED).control(Control.RETRY).until(r -> r.status() instanceof WaitingForCalendar);

        assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
    }

    /** Neither is a reason to have less capacity for longer. */
    @Test
    void whenEverythingIsStoppedOrTheClockIsWrongItFinishes() {
        for (CalendarAdmission a : List.of(
                Night.allHeld(),
                CalendarAdmission.closed(CalendarAdmission.CLOCK_SKEW, "the clock is off", Optional.empty()))) {
            Drive d = open(AtClose.ROLLBACK).untilWorking("n1", Phase.INSTALL).admit(a);
            d.until(r -> r.status() instanceof WaitingForCalendar);

            assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
        }
    }

    @Test
    void theCloseCountsAlthoughEverythingWasStoppedBefore() {
        Drive d = open(AtClose.HOLD).untilWorking("n1", Phase.STOP).admit(Night.allHeld());
        d.admit(Night.closed(NEXT)).answer("n1", Outcome.DONE);

        assertThat(d.held().code()).isEqualTo(CalendarAdmission.WINDOW_CLOSED);
    }

    @Test
    void twoNodesInParallelAreHeldTogether() {
        Situation pair = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").bounds(2, 1);
        Drive d = open(pair, pair.plan(), AtClose.HOLD).untilWorking("n1", Phase.INSTALL);
        d.only("n2", n -> n instanceof Working w && w.phase() == Phase.INSTALL).admit(Night.closed(NEXT));
        d.answer("n2", Outcome.DONE).answer("n1", Outcome.DONE);
        assertThat(d.held().code()).isEqualTo(CalendarAdmission.WINDOW_CLOSED);
        assertThat(WindowCloseRules.stuck(d.rollout())).containsOnlyKeys("n1", "n2");

        d.control(Control.RETRY).until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2");
    }

    @Test
    void modulesThatWereLoadedButNotProvenAreRolledBack() {
        Reloads reloads = Reloads.changed("n1", "n2", "n3");
        Drive d = open(reloads.situation(), reloads.plan(), AtClose.ROLLBACK).untilWorking("n2", Phase.RELOAD);
        d.admit(Night.closed(NEXT))
                .answer("n2", Outcome.DONE)
                .until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolledBack.class);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
    }
}

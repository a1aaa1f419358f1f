package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Night;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the calendar lets a rollout begin. */
class CalendarGateTest {
    private static final Instant OPENS = Situation.T0.plus(Duration.ofHours(4));
    private static final Situation SHOP = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    private static final Situation DESK =
            Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").mode(Mode.FULL_STOP);

    /** Applied hours before the window opens. */
    private static Drive ahead(Situation s) {
        return Drive.of(s, Night.bound(s.plan(), AtClose.FINISH), Night.closed(OPENS));
    }

    private static Drive atTheOpening(Drive d, Duration length) {
        return d.until(r -> r.status() instanceof WaitingForCalendar)
                .wait(Duration.between(d.now(), OPENS))
                .admit(Night.open(OPENS.plus(length)));
    }

    private static WaitingForCalendar barred(Drive d) {
        assertThat(d.rollout().status()).isInstanceOf(WaitingForCalendar.class);
        return (WaitingForCalendar) d.rollout().status();
    }

    private static List<Phase> begun(Drive d) {
        return d.rollout().history().stream()
                .filter(r -> r.gate().isEmpty())
                .map(StepRecord::phase)
                .distinct()
                .toList();
    }

    @Test
    void stagesAndChecksBeforeTheOpeningAndThenWaits() {
        Drive d = ahead(SHOP).until(r -> r.status() instanceof WaitingForCalendar);

        assertThat(begun(d)).containsExactly(Phase.STAGE, Phase.CHECK);
        assertThat(barred(d))
                .returns(CalendarAdmission.OUTSIDE_WINDOW, WaitingForCalendar::code)
                .returns(Optional.of(OPENS), WaitingForCalendar::next);
        assertThat(d.wait(Duration.ofHours(1)).tick().rollout().status()).isInstanceOf(WaitingForCalendar.class);
    }

    @Test
    void continuesAtTheOpeningAndSucceeds() {
        Drive d = atTheOpening(ahead(SHOP), Duration.ofHours(2));

        assertThat(d.rollout().node("n1")).isInstanceOf(Working.class);
        d.until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(d.rollout().waited()).isBetween(Duration.ofHours(3), Duration.ofHours(4));
    }

    @Test
    void beginsATurnOnlyIfItAndItsRollbackFit() {
        Plan plan = Night.bound(SHOP.plan(), AtClose.FINISH);
        Duration needs = PlanSegment.from(plan, 1).needs();
        assertThat(needs).isGreaterThan(Night.STEP.multipliedBy(18));

        assertThat(barred(atTheOpening(ahead(SHOP), needs.minusMillis(1))))
                .returns(CalendarAdmission.TOO_SHORT, WaitingForCalendar::code)
                .returns(
                        Optional.of(OPENS.plus(needs).minusMillis(1).plus(Duration.ofDays(1))),
                        WaitingForCalendar::next);
        assertThat(atTheOpening(ahead(SHOP), needs).rollout().node("n1")).isInstanceOf(Working.class);
    }

    /** Two turns fit; the third waits for the next opening, and for no person. */
    @Test
    void isDoneInSeveralOpenings() {
        Plan plan = Night.bound(SHOP.plan(), AtClose.FINISH);
        Drive d = atTheOpening(ahead(SHOP), PlanSegment.from(plan, 1).needs().plusSeconds(20));
        d.until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2");
        assertThat(d.rollout().facts().outOfService()).isEmpty();

        Instant next = barred(d).next().orElseThrow();
        d.wait(Duration.between(d.now(), next)).admit(Night.open(next.plus(Duration.ofHours(1))));
        d.until(r -> r.status().ended());
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2", "n3");
    }

    /** The backup is a part of the turn, and takes nothing out of service. */
    @Test
    void aNodeWhoseTurnNoLongerFitsOnceItIsBackedUpStaysIn() {
        Drive d = atTheOpening(ahead(SHOP), Duration.ofMinutes(5)).untilWorking("n1", Phase.BACKUP);
        d.wait(Duration.ofMinutes(4)).answer("n1", Outcome.DONE);

        assertThat(barred(d).code()).isEqualTo(CalendarAdmission.TOO_SHORT);
        assertThat(d.rollout().facts().outOfService()).isEmpty();
    }

    @Test
    void aNodeThatWaitsAtItsGateStaysInWhenTheTimeIsUp() {
        Drive d = atTheOpening(ahead(SHOP), Duration.ofMinutes(5)).untilGating("n1", Phase.DRAIN);
        assertThat(d.wait(Duration.ofMinutes(1)).tick().rollout().node("n1")).isInstanceOf(Gating.class);
        d.wait(Duration.ofMinutes(2)).look("n1");

        assertThat(barred(d).code()).isEqualTo(CalendarAdmission.TOO_SHORT);
        assertThat(d.rollout().facts().outOfService()).isEmpty();
    }

    @Test
    void theEndOfAnOpeningCountsWithoutALeaderThatReadsTheCalendar() {
        Drive d = atTheOpening(ahead(SHOP), Duration.ofMinutes(5)).untilWorking("n1", Phase.BACKUP);
        d.wait(Duration.ofMinutes(5)).answer("n1", Outcome.DONE);

        assertThat(barred(d).code()).isEqualTo(CalendarAdmission.WINDOW_CLOSED);
    }

    @Test
    void aFreezeStopsItAtTheNextSafePointWhereverItIs() {
        Drive d = Drive.of(SHOP).untilWorking("n2", Phase.INSTALL).admit(Night.frozen());
        d.until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2");
        assertThat(barred(d).code()).isEqualTo(CalendarAdmission.FROZEN);

        d.admit(CalendarAdmission.FREE).until(r -> r.status().ended());
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2", "n3");
    }

    /** Outside of a window something may still be prepared; in a freeze nothing begins. */
    @Test
    void inAFreezeNotEvenStagingBegins() {
        Drive d = Drive.of(SHOP, SHOP.plan(), Night.frozen());

        assertThat(barred(d).code()).isEqualTo(CalendarAdmission.FROZEN);
        assertThat(d.admit(CalendarAdmission.FREE).rollout().node("n1")).isInstanceOf(Working.class);
    }

    /** It has one safe point, before it stops the first node: from there it goes on until all serve. */
    @Test
    void aFullStopBeginsOnlyAsAWholeAndContinuesPastTheClose() {
        Plan plan = Night.bound(DESK.plan(), AtClose.ROLLBACK);
        PlanSegment whole = PlanSegment.from(plan, 1);
        assertThat(whole.end()).isEqualTo(plan.batches().size());
        Drive d = Drive.of(DESK, plan, Night.closed(OPENS));
        assertThat(barred(atTheOpening(d, whole.needs().minusMillis(1))).code()).isEqualTo(CalendarAdmission.TOO_SHORT);

        Instant next = OPENS.plus(Duration.ofDays(1));
        d.wait(Duration.between(d.now(), next)).admit(Night.open(next.plus(whole.needs())));
        d.untilWorking("n2", Phase.INSTALL)
                .wait(Duration.ofHours(1))
                .admit(Night.closed(next.plus(Duration.ofDays(1))));
        d.until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @Test
    void theNextHopWaitsForTheNextOpening() {
        Situation two = Situation.of("desk", "1.0", "2.0", "n1", "n2")
                .recipeText(t -> t.replace("{rule: direct}", "{rule: direct, stepping_stones: [{via: '1.1'}]}"))
                .catalogue("1.1");
        Drive d = atTheOpening(ahead(two), Duration.ofHours(1));
        d.until(r -> r.facts().upgraded().size() == 1 && r.hop().firstBatch() == 0)
                .admit(Night.closed(OPENS.plus(Duration.ofDays(1))))
                .until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).hasSize(1);
        d.admit(Night.open(d.now().plus(Duration.ofHours(1))))
                .until(r -> r.hop().firstBatch() > 0)
                .admit(Night.closed(OPENS.plus(Duration.ofDays(2))))
                .until(r -> r.status() instanceof WaitingForCalendar);

        assertThat(d.rollout().hop().to().text()).isEqualTo("2.0");
        assertThat(d.rollout().facts().upgraded()).isEmpty();
        d.admit(Night.open(d.now().plus(Duration.ofHours(1))))
                .until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @Test
    void nodesInParallelThatHaveNotBegunStayIn() {
        Situation pair = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").bounds(2, 1);
        Drive d = atTheOpening(ahead(pair), Duration.ofHours(1));
        d.until(r -> !r.facts().outOfService().isEmpty());
        String first = d.rollout().facts().outOfService().first();
        d.admit(Night.closed(OPENS.plus(Duration.ofDays(1)))).until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).containsExactly(first);

        d.admit(Night.open(d.now().plus(Duration.ofHours(1))))
                .until(r -> r.status().ended());
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void modulesAreReloadedOnNoFurtherNodeAfterTheClose() {
        Reloads reloads = Reloads.changed("n1", "n2", "n3");
        Drive d = Drive.of(reloads.situation(), Night.bound(reloads.plan(), AtClose.FINISH), Night.closed(OPENS));
        atTheOpening(d, Duration.ofHours(1)).untilWorking("n1", Phase.RELOAD).admit(Night.closed(OPENS));
        d.until(r -> r.status() instanceof WaitingForCalendar);

        assertThat(d.rollout().facts().upgraded()).containsExactly("n1");
        d.admit(Night.open(d.now().plus(Duration.ofHours(1))))
                .until(r -> r.status().ended());
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2", "n3");
    }

    /** A person looks at the canary in the daytime, and has it go on; it does in the next opening. */
    @Test
    void aPauseAfterTheCanaryEndsInTheNextOpening() {
        Situation canary =
                Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3").canaries(new Canaries(1, List.of(), true));
        Drive d =
                atTheOpening(ahead(canary), Duration.ofHours(1)).until(r -> r.status() instanceof RolloutStatus.Paused);
        d.admit(Night.closed(OPENS.plus(Duration.ofDays(1))));
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Paused.class);

        assertThat(barred(d.control(Event.Control.RESUME)).code()).isEqualTo(CalendarAdmission.OUTSIDE_WINDOW);
        d.admit(Night.open(d.now().plus(Duration.ofHours(1))))
                .until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    private static Optional<Integer> rule(RolloutState before, RolloutState after, CalendarAdmission admission) {
        return SafetyRules.check(before, after.with(admission)).map(SafetyRules.Violation::number);
    }

    @Test
    void ruleEightForbidsWhatTheEngineNeverDoes() {
        Drive d = atTheOpening(ahead(SHOP), Duration.ofHours(1));
        RolloutState waits =
                ahead(SHOP).until(r -> r.status() instanceof WaitingForCalendar).rollout();
        RolloutState begun = d.rollout();
        assertThat(rule(waits, begun, begun.admission())).isEmpty();
        assertThat(rule(waits, begun, Night.closed(OPENS))).contains(8);
        assertThat(rule(waits, begun, Night.open(OPENS.plusSeconds(30)))).contains(8);

        RolloutState gating = d.untilGating("n1", Phase.DRAIN).rollout();
        RolloutState out = d.untilWorking("n1", Phase.DRAIN).rollout();
        assertThat(rule(gating, out, out.admission())).isEmpty();
        assertThat(rule(gating, out, Night.frozen())).contains(8);
    }
}

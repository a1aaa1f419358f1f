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
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.RolloutStatus.Aborted;
import dev.rota.coordinator.rollout.state.RolloutStatus.Paused;
import dev.rota.coordinator.rollout.state.RolloutStatus.Unconfirmed;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a person may do meanwhile, and what is done again afterwards. */
class WaitingForTheCalendarTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Situation SHOP = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    /** All are backed up in a batch of its own. */
    private static final Situation SHRINK = Situation.of("shop", "23.01", "24.12", "n1", "n2", "n3");

    private static Drive open(Situation s) {
        return Drive.of(s, Night.bound(s.plan(), AtClose.FINISH), Night.open(Situation.T0.plus(Duration.ofHours(2))));
    }

    /** n1 is upgraded, and the window has closed. */
    private static Drive waiting() {
        Drive d = open(SHOP).untilWorking("n1", Phase.INSTALL);
        return d.admit(Night.closed(d.now().plus(DAY))).until(r -> r.status() instanceof WaitingForCalendar);
    }

    private static long backups(Drive d, String node) {
        return d.rollout().history().stream()
                .filter(r -> r.phase() == Phase.BACKUP && r.node().equals(node))
                .count();
    }

    @Test
    void anOperatorPausesItAndItStaysThereWhenTheWindowOpens() {
        Drive d = waiting().control(Control.PAUSE);
        assertThat(d.rollout().status()).isInstanceOf(Paused.class);
        d.wait(DAY).admit(Night.open(d.now().plus(Duration.ofHours(2))));
        assertThat(d.rollout().status()).isInstanceOf(Paused.class);

        assertThat(d.control(Control.RESUME).rollout().node("n2")).isInstanceOf(Working.class);
    }

    @Test
    void anOperatorEndsItWithEveryNodeInService() {
        Drive d = waiting().control(Control.ABORT);

        assertThat(d.rollout().status()).isInstanceOf(Aborted.class);
        assertThat(d.rollout().facts().outOfService()).isEmpty();
        assertThat(d.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @Test
    void whatCanBeUndoneAtAnyTimeIsUndoneOutsideOfTheWindow() {
        Situation undone = Situation.of("desk", "1.0", "1.1", "n1", "n2").recipeText(Situation::undone);
        Drive d = open(undone).untilWorking("n1", Phase.STOP);
        d.admit(Night.closed(d.now().plus(DAY))).until(r -> r.status() instanceof WaitingForCalendar);
        d.control(Control.ABORT).until(r -> r.status().ended());

        assertThat(d.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Control.class,
            names = {"RESUME", "RETRY", "ROLLBACK", "ROLLBACK_ALL", "SKIP"})
    void nothingElseFits(Control control) {
        assertThat(waiting().control(control).rejection()).isEqualTo("NOT_NOW");
    }

    @Test
    void theAnswersOfWhyAreThoseThatFit() {
        Drive d = waiting();
        WaitExplanation why = WaitExplanation.explain(d.rollout(), n -> true, d.now());

        assertThat(why.code()).isEqualTo(CalendarAdmission.OUTSIDE_WINDOW);
        assertThat(why.waitingFor()).isEqualTo("the calendar: window night is closed");
        assertThat(why.answers()).extracting(WaitExplanation.Answer::name).containsExactly("pause", "abort");
    }

    @Test
    void backupsMadeBeforeALongWaitAreMadeAgain() {
        Drive d = open(SHRINK).untilWorking("n1", Phase.BACKUP).admit(Night.frozen());
        d.until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().backedUp()).hasSize(3);
        d.wait(Duration.ofDays(3)).admit(Night.open(d.now().plus(Duration.ofHours(2))));

        assertThat(d.key("n1").phase()).isEqualTo(Phase.BACKUP);
        assertThat(d.rollout().facts().backedUp()).isEmpty();
        d.until(r -> r.status().ended());
        assertThat(backups(d, "n1")).isEqualTo(2);
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @Test
    void afterAShortWaitTheyCount() {
        Drive d = open(SHRINK).untilWorking("n1", Phase.BACKUP).admit(Night.allHeld());
        d.until(r -> r.status() instanceof WaitingForCalendar);
        d.wait(Duration.ofMinutes(5)).admit(Night.open(d.now().plus(Duration.ofHours(2))));

        assertThat(d.key("n1").phase()).isEqualTo(Phase.DRAIN);
    }

    @Test
    void aBackupThatIsPartOfATurnIsMadeAgainToo() {
        Drive d = open(SHOP)
                .untilWorking("n2", Phase.BACKUP)
                .admit(Night.frozen())
                .answer("n2", Outcome.DONE);
        assertThat(d.rollout().status()).isInstanceOf(WaitingForCalendar.class);
        d.wait(DAY).admit(Night.open(d.now().plus(Duration.ofHours(2))));

        assertThat(d.key("n2").phase()).isEqualTo(Phase.BACKUP);
        assertThat(d.key("n2").attempt()).isEqualTo(2);
        assertThat(d.rollout().facts().backedUp()).containsExactly("n1");
    }

    /** A person's pause is as long as the calendar's. */
    @Test
    void theyAreMadeAgainAfterAPauseOfAPlanThatIsBoundToAWindow() {
        Drive d = open(SHRINK).untilWorking("n1", Phase.BACKUP).control(Control.PAUSE);
        d.until(r -> r.status() instanceof Paused).wait(Duration.ofHours(1)).control(Control.RESUME);
        assertThat(d.key("n1").phase()).isEqualTo(Phase.BACKUP);

        d = Drive.of(SHRINK).untilWorking("n1", Phase.BACKUP).control(Control.PAUSE);
        d.until(r -> r.status() instanceof Paused).wait(Duration.ofHours(1)).control(Control.RESUME);
        assertThat(d.key("n1").phase()).as("as ever without a calendar").isEqualTo(Phase.DRAIN);
    }

    @Test
    void aReleaseThatIsWithdrawnMeanwhileIsAskedAboutAtOnce() {
        Drive d = waiting();
        Plan plan = d.rollout().plan();
        d.apply(new Entry.ReleaseAdded("", SHOP.release("23.04")));
        d.apply(new Entry.ReleaseWithdrawn("", plan.product(), plan.to(), "loses carts", "ben", d.now()));
        d.tick();

        assertThat(d.rollout().status()).isInstanceOf(Unconfirmed.class);
        d.send(new Event.Confirmed(List.of(), "ann", d.now()));
        assertThat(d.rollout().status()).isInstanceOf(WaitingForCalendar.class);
    }

    @Test
    void whenEverythingIsStoppedNoFurtherNodeRollsBackEither() {
        Drive d = Drive.of(SHOP).untilWorking("n3", Phase.START).answer("n3", Outcome.FAILED);
        d.control(Control.ROLLBACK_ALL).admit(Night.allHeld()).until(r -> r.status() instanceof WaitingForCalendar);
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2");
        assertThat(d.rollout().facts().outOfService()).isEmpty();

        d.admit(Night.frozen()).until(r -> r.status().ended());
        assertThat(d.rollout().facts().upgraded()).isEmpty();
    }

    @Test
    void whatTheServiceDoesMeanwhileIsNotCounted() {
        Drive d = waiting();
        assertThat(d.wait(DAY)
                        .admit(CalendarAdmission.until(d.now().plus(DAY), Optional.empty()))
                        .rollout()
                        .waited())
                .isEqualTo(DAY);
    }
}

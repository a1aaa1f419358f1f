package dev.rota.coordinator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutHistoryTest {
    private static final String LATER = "r2";

    /** The first upgrade has succeeded, and another one has begun. */
    private static Drive another() {
        Drive d = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2"))
                .until(r -> r.status().ended());
        Plan next = Situation.of("shop", "23.04", "23.10", "n1", "n2").plan();
        d.apply(new Entry.PlanMade("", next));
        d.apply(new Entry.RolloutStarted("", LATER, next.id(), "ann", d.now(), List.of(), CalendarAdmission.FREE));
        assertThat(d.rejection()).isEmpty();
        return d;
    }

    private static void send(Drive d, Event e) {
        long revision = d.state().rollout(LATER).orElseThrow().revision();
        d.apply(new Entry.RolloutChanged("", LATER, revision, e));
        assertThat(d.rejection()).isEmpty();
    }

    /** Whoever has started the nodes again by hand can take the upgrade before it back. */
    @Test
    void aRolloutThatWasGivenUpWithNodesStoppedIsNotInTheWay() {
        Drive d = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2"))
                .until(r -> r.status().ended());
        String first = d.rollout().id();
        d.next(LATER, Situation.of("shop", "23.04", "23.10", "n1", "n2").plan())
                .untilWorking("n1", Phase.STOP)
                .answer("n1", Outcome.FAILED)
                .forceAbort();
        assertThat(d.rollout().facts().outOfService()).isNotEmpty();
        assertThat(RolloutHistory.of(d.state(), d.state().rollout(first).orElseThrow())
                        .later())
                .isEmpty();
    }

    @Test
    void aLaterRolloutIsInTheWayOnlyWhileItHasChangedSomethingOrMay() {
        Drive d = another();
        assertThat(RolloutHistory.of(d.state(), d.rollout()).later()).contains(LATER);
        send(
                d,
                new Event.StepReported(
                        new StepKey(LATER, "n1", Phase.STAGE, 1), Drive.report(Outcome.FAILED, false), d.now()));
        assertThat(RolloutHistory.of(d.state(), d.rollout()).later()).contains(LATER);
        send(d, new Event.Controlled(Control.ABORT, "ann", d.now()));
        assertThat(d.state().rollout(LATER).orElseThrow().status()).isInstanceOf(RolloutStatus.Aborted.class);
        assertThat(RolloutHistory.of(d.state(), d.rollout()).later()).isEmpty();
    }
}

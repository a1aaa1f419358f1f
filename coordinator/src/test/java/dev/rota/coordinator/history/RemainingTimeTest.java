package dev.rota.coordinator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Event;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RemainingTimeTest {
    private static Drive drive() {
        return Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3"));
    }

    @Test
    void theFirstTurnPredictsTheRest() {
        Drive d = drive().untilWorking("n2", Phase.INSTALL);
        Instant asked = d.now();
        Duration estimate = RemainingTime.of(d.rollout(), asked).orElseThrow();

        d.until(r -> r.status().ended());

        Duration actual = Duration.between(asked, d.now());
        assertThat(estimate).isCloseTo(actual, actual.dividedBy(4));
        assertThat(RemainingTime.of(d.rollout(), d.now())).isEmpty();
    }

    @Test
    void anOverdueStepDoesNotUseUpTheTimeOfLaterOnes() {
        Drive d = drive().untilWorking("n2", Phase.INSTALL);

        Duration atStart = RemainingTime.of(d.rollout(), d.now()).orElseThrow();
        Duration overdue =
                RemainingTime.of(d.rollout(), d.now().plusSeconds(3_600)).orElseThrow();

        assertThat(overdue).isLessThan(atStart).isGreaterThan(atStart.dividedBy(2));
    }

    @Test
    void withoutEstimatesOrDuringARollbackItIsUnknown() {
        Drive d = drive();
        assertThat(RemainingTime.of(d.rollout(), d.now())).isEmpty();

        d.untilWorking("n2", Phase.START)
                .answer("n2", StepReport.Outcome.FAILED)
                .control(Event.Control.ROLLBACK);

        assertThat(d.rollout().rollbacks()).containsKey("n2");
        assertThat(RemainingTime.of(d.rollout(), d.now())).isEmpty();
    }
}

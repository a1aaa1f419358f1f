package dev.rota.coordinator.runtime.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import dev.rota.coordinator.fixture.Installations;
import dev.rota.coordinator.fixture.RehearsalSamples;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;
import org.junit.jupiter.api.Test;

final class RehearsalMessagesTest {
    @Test
    void belowItsFeatureLevelAMissingItemIsOnlyInTheMessage() {
        assertThat(report(9).hops().get(0).intact()).isEqualTo(Answer.of("no", "the new release lacks mod_mam"));
        assertThat(report(8).hops().get(0).intact()).isEqualTo(Answer.NONE);
        assertThat(report(8).message()).isEqualTo("but the new release lacks mod_mam");
    }

    private static RehearsalReport report(int level) {
        RehearsalResult.Builder result =
                RehearsalResult.newBuilder().setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_PASSED);
        result.addHopsBuilder().getIntactBuilder().setVerdict("no").setCause("the new release lacks mod_mam");
        return RehearsalMessages.report(
                RehearsalSamples.running(
                        Installations.withSql(Installations.ADD).plan(), 1),
                result.build(),
                level,
                Situation.T0);
    }
}

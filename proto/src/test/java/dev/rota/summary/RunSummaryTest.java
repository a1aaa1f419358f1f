package dev.rota.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Run;
import org.junit.jupiter.api.Test;

class RunSummaryTest {
    @Test
    void aSuccessNamesWhatWasLeftUndone() {
        Run.Builder run = Run.newBuilder().setState("succeeded");

        assertThat(RunSummary.outcome(run.build())).isEqualTo("succeeded");
        assertThat(RunSummary.outcome(run.setStepsPassedOver(1).build())).isEqualTo("succeeded with skips");
        assertThat(RunSummary.outcome(run.addFailures("f").build())).isEqualTo("succeeded with 1 failure");
        assertThat(RunSummary.outcome(run.setState("aborted").build())).isEqualTo("aborted");
    }
}

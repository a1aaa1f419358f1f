package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.StepReport.Outcome;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailureTextTest {
    private static StepReport report(Outcome outcome, String message) {
        return new StepReport(outcome, "", message, "", "", 0, 0, 0, new TreeMap<>());
    }

    @Test
    void aFailedStepNamesTheNodeTheWorkAndTheCause() {
        StepReport exited = report(Outcome.FAILED, "the process exited");

        assertThat(FailureText.step("n1", "n1", Phase.START, false, false, exited))
                .isEqualTo("n1 failed to start: the process exited");
        assertThat(FailureText.step("n1", "n1", Phase.START, false, true, exited))
                .isEqualTo("n1 failed to start during rollback: the process exited");
        assertThat(FailureText.step("n1", "n1", Phase.DRAIN, true, false, exited))
                .isEqualTo("n1 failed to undo the drain step: the process exited");
        assertThat(FailureText.step("n1", "n1", Phase.BACKUP, false, false, report(Outcome.FAILED, "")))
                .isEqualTo("n1 failed to back up");
    }

    @Test
    void aStepOnAPeerNamesBothNodes() {
        assertThat(FailureText.step("n1", "n2", Phase.LEAVE, false, false, report(Outcome.TIMED_OUT, "slow")))
                .isEqualTo("n1 failed to leave the cluster in time (step run on n2): slow");
        assertThat(FailureText.step("n1", "n2", Phase.LEAVE, false, false, report(Outcome.REFUSED, "busy")))
                .isEqualTo("the agent of n2 refused to run the leave step of n1: busy");
    }

    @Test
    void aFailedGateSaysWhatTheNodeCannotDo() {
        assertThat(FailureText.gate("n2", StepGate.TAKE_OUT, Phase.DRAIN, false, "n3 is not serving"))
                .isEqualTo("n2 cannot be taken out: n3 is not serving");
        assertThat(FailureText.gate("n2", StepGate.VERIFY, Phase.VERIFY, true, "n2 is not serving"))
                .isEqualTo("n2 failed its health check during rollback: n2 is not serving");
    }
}

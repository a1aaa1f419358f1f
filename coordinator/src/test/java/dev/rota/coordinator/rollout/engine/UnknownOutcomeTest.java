package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.MigrationFacts;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Steps that end without a result, under a policy that retries and rolls back. */
class UnknownOutcomeTest {
    private final Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2");
    private final Drive drive = drive(shop);

    private static Drive drive(Situation situation) {
        FailurePolicy eager = new FailurePolicy(2, Duration.ofSeconds(1), FailurePolicy.Then.ROLLBACK_NODE);
        return Drive.of(situation, Plans.withOptions(situation.plan(), RolloutOptions.DEFAULT.with(eager)));
    }

    private StepKey overdue(Phase phase) {
        StepKey key = drive.untilWorking("n1", phase).key("n1");
        drive.wait(Duration.ofDays(1)).tick();
        return key;
    }

    private void late(StepKey key, Outcome outcome) {
        drive.send(new Event.StepReported(key, Drive.report(outcome, key.phase() == Phase.BACKUP), drive.now()));
    }

    private static List<String> outcomes(Drive d, Phase phase) {
        return d.rollout().historyOf("n1").stream()
                .filter(r -> r.phase() == phase && r.gate().isEmpty())
                .map(r -> r.attempt() + " "
                        + (r.unknown() ? "unknown" : r.outcome().label()))
                .toList();
    }

    private static List<String> answers(Drive d) {
        return WaitExplanation.answers(d.rollout()).stream()
                .map(WaitExplanation.Answer::name)
                .toList();
    }

    private void succeeds() {
        drive.until(r -> r.status() instanceof RolloutStatus.Succeeded);
        assertThat(drive.rollout().compensations()).isEmpty();
        assertThat(drive.rollout().facts().outOfService()).isEmpty();
    }

    @Test
    void aMissedDeadlineHoldsWhateverThePolicy() {
        overdue(Phase.INSTALL);
        drive.wait(Duration.ofHours(1)).tick();
        assertThat(drive.held().code()).isEqualTo("AGENT_SILENT");
        assertThat(drive.rollout().rollbacks()).isEmpty();
        assertThat(outcomes(drive, Phase.INSTALL)).containsExactly("1 unknown");
    }

    @Test
    void aLostCommandHoldsWhateverThePolicy() {
        drive.untilWorking("n1", Phase.INSTALL)
                .answer("n1", new StepReport(Outcome.FAILED, "COMMAND_LOST", "gone", "", "", 0, 0, 0, new TreeMap<>()));
        assertThat(drive.held().code()).isEqualTo("STEP_FAILED");
    }

    @ParameterizedTest
    @EnumSource(names = {"BACKUP", "DRAIN", "LEAVE", "STOP", "INSTALL", "START", "JOIN", "UNDRAIN"})
    void aRetryDoesNotRepeatAStepThatFinishedLate(Phase phase) {
        late(overdue(phase), Outcome.DONE);
        assertThat(drive.held().sentence()).contains("has finished");
        assertThat(WaitExplanation.answers(drive.rollout()).get(0).effect()).contains("not repeated");
        drive.control(Control.RETRY);
        succeeds();
        assertThat(outcomes(drive, phase)).containsExactly("1 unknown", "1 done");
    }

    @Test
    void aResultThatArrivesAfterTheRetryReplacesIt() {
        StepKey first = overdue(Phase.INSTALL);
        drive.control(Control.RETRY);
        late(first, Outcome.DONE);
        assertThat(drive.key("n1").phase()).isEqualTo(Phase.MIGRATE);
        succeeds();
        assertThat(outcomes(drive, Phase.INSTALL)).containsExactly("1 unknown", "2 refused", "1 done");
    }

    @Test
    void aResultThatArrivesAtTheGateOfTheRetryReplacesIt() {
        StepKey first = overdue(Phase.LEAVE);
        drive.control(Control.RETRY);
        late(first, Outcome.DONE);
        succeeds();
        assertThat(outcomes(drive, Phase.LEAVE)).containsExactly("1 unknown", "1 done");
    }

    @Test
    void aLateFailureBecomesTheHoldAndIsRecordedOnce() {
        StepKey key = overdue(Phase.INSTALL);
        late(key, Outcome.FAILED);
        assertThat(drive.held().code()).isEqualTo("STEP_FAILED");
        late(key, Outcome.DONE);
        assertThat(drive.rejection()).isEqualTo("LATE");
        assertThat(drive.control(Control.RETRY).key("n1")).isEqualTo(new StepKey(Drive.ID, "n1", Phase.INSTALL, 2));
    }

    @Test
    void aResultIsTooLateOnceAnotherAttemptHasEnded() {
        StepKey first = overdue(Phase.INSTALL);
        drive.control(Control.RETRY).answer("n1", Outcome.DONE);
        late(first, Outcome.FAILED);
        assertThat(drive.rejection()).isEqualTo("LATE");
    }

    @Test
    void aNodeCanBeRolledBackBeforeAndAfterTheLateResult() {
        StepKey key = overdue(Phase.INSTALL);
        late(key, Outcome.DONE);
        assertThat(answers(drive)).contains("rollback");
        drive.control(Control.ROLLBACK).until(r -> r.status() instanceof RolloutStatus.RolledBack);

        Drive other = drive(shop).untilWorking("n1", Phase.INSTALL);
        other.wait(Duration.ofDays(1)).tick().control(Control.ROLLBACK);
        other.send(new Event.StepReported(key, Drive.report(Outcome.DONE, false), other.now()));
        other.until(r -> r.status() instanceof RolloutStatus.RolledBack);
        assertThat(other.rollout().historyOf("n1"))
                .filteredOn(r -> r.phase() == Phase.INSTALL && r.outcome() == Outcome.DONE)
                .extracting(StepRecord::back)
                .containsExactly(false, true);
    }

    @Test
    void anOperatorCanVouchForAMigrationWhoseJobWasLost() {
        Drive d = drive(shop);
        d.untilWorking("n1", Phase.MIGRATE).answer("n1", UnknownSteps.report("JOB_LOST", "lost"));
        assertThat(d.held().code()).isEqualTo("JOB_LOST");
        assertThat(answers(d)).contains("retry", "accept-migration", "abort");

        d.send(new Event.Controlled(Control.RETRY, "ann", "the schema is new", d.now()));
        d.until(r -> r.status() instanceof RolloutStatus.Succeeded);
        assertThat(outcomes(d, Phase.MIGRATE)).containsExactly("1 unknown", "1 done");
        assertThat(d.rollout().historyOf("n1"))
                .anyMatch(
                        r -> r.facts().getOrDefault(MigrationFacts.ACCEPTED, "").endsWith("the schema is new"));
    }
}

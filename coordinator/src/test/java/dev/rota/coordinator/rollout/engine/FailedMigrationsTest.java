package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.MigrationFacts;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.explain.HoldAnswers;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailedMigrationsTest {
    private final Drive drive = Drive.of(
                    Situation.of("shop", "23.01", "23.04", "n1").mode(Mode.FULL_STOP))
            .untilWorking("n1", Phase.MIGRATE);

    private void failWith(String output) {
        drive.answer(
                "n1",
                new StepReport(
                        StepReport.Outcome.FAILED, "EXIT", "exit 1", "migrate", output, 1, 1, 0, new TreeMap<>()));
    }

    private void accept() {
        drive.send(new Event.Controlled(Event.Control.RETRY, "ann", "added the column", drive.now()));
    }

    private List<String> answers() {
        return HoldAnswers.of(drive.rollout()).stream()
                .map(WaitExplanation.Answer::name)
                .toList();
    }

    private String accepted() {
        return FailedMigrations.names(FailedMigrations.accepted(drive.rollout(), "n1"));
    }

    private void assertNotAcceptable() {
        assertThat(answers()).doesNotContain("accept-migration");
        accept();
        assertThat(drive.rejection()).isEqualTo("NOT_NOW");
    }

    @Test
    void theStepRunsAgainAndEachMigrationNeedsItsOwnAcceptance() {
        failWith("error 1054\nfailed-migration: a.sh\n");
        assertThat(answers()).contains("accept-migration");
        accept();
        assertThat(drive.key("n1").phase()).isEqualTo(Phase.MIGRATE);
        assertThat(accepted()).isEqualTo("a.sh");

        failWith("failed-migration: b.sh\n");
        drive.control(Event.Control.RETRY);
        assertThat(accepted()).isEqualTo("a.sh");

        failWith("failed-migration: b.sh\n");
        accept();
        assertThat(accepted()).isEqualTo("a.sh b.sh");
    }

    @Test
    void aFailureThatNamesNoMigrationCannotBeAccepted() {
        failWith("failed-migration: a.sh\n");
        drive.control(Event.Control.RETRY);
        assertNotAcceptable();
        failWith("disk full\n");
        assertNotAcceptable();
    }

    @Test
    void anAcceptanceThatDidNotHelpIsNotOfferedAgain() {
        failWith("failed-migration: a.sh\n");
        accept();
        failWith("failed-migration: a.sh\n");
        assertNotAcceptable();
    }

    @Test
    void otherPhasesCannotBeAccepted() {
        drive.untilWorking("n1", Phase.START);
        failWith("failed-migration: a.sh\n");
        assertNotAcceptable();
    }

    @Test
    void theReasonSurvivesReplayAndSnapshot() {
        failWith("failed-migration: a.sh\n");
        accept();
        JournalState journal = JournalState.empty()
                .apply(JournalState.activation(FeatureLevel.SUPPORTED))
                .next();
        for (Entry entry : drive.entries()) {
            journal = journal.apply(journal.decide(entry, CoordinatorStateMachine::apply)
                            .bytes()
                            .toByteArray())
                    .next();
        }

        var restored = JournalState.restore(journal.snapshot())
                .state()
                .rollout(Drive.ID)
                .orElseThrow();

        assertThat(FailedMigrations.accepted(restored, "n1").get(0).facts().get(MigrationFacts.ACCEPTED))
                .startsWith("ann at 2026-")
                .endsWith(": added the column");
    }
}

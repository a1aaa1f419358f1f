package dev.rota.coordinator.codec;

import static dev.rota.coordinator.fixture.RehearsalSamples.ADDED;
import static dev.rota.coordinator.fixture.RehearsalSamples.DROPPED;
import static dev.rota.coordinator.fixture.RehearsalSamples.answered;
import static dev.rota.coordinator.fixture.RehearsalSamples.broken;
import static dev.rota.coordinator.fixture.RehearsalSamples.report;
import static dev.rota.coordinator.fixture.RehearsalSamples.running;
import static dev.rota.coordinator.fixture.RehearsalSamples.verified;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Outcome;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.fixture.Installations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RehearsalCodecTest {
    private final Plan plan = Installations.withSql(Installations.ADD, Installations.TIGHTEN)
            .plan()
            .withId("ab");

    @Test
    void everyFieldSurvivesTheJournalAndASnapshot() {
        Rehearsal failed = running(plan, 1)
                .with(report(Outcome.FAILED, verified(DROPPED, ADDED), answered("yes", "no"), broken()));
        Rehearsals first = Rehearsals.NONE.with(running(plan, 1));
        Rehearsals second = first.with(failed.with(new Rehearsal.AdminOverride("cat", "known", Situation.T0)))
                .with(running(plan, 2));

        CoordinatorState state = replayed(first, second);

        assertThat(state.registry().rehearsals()).isEqualTo(second);
        assertThat(SnapshotCodec.decode(RecordedHistory.snapshot(state))
                        .registry()
                        .rehearsals())
                .isEqualTo(second);
        assertThat(replayed(first, second, second.retaining(cluster -> false))
                        .registry()
                        .rehearsals())
                .isEqualTo(Rehearsals.NONE);
    }

    private static CoordinatorState replayed(Rehearsals... steps) {
        return RecordedHistory.replay(RecordedHistory.of(Stream.of(steps)
                        .map(step -> new Entry.RegistryChanged("", "", Registry.EMPTY.withRehearsals(step)))
                        .toList()))
                .state();
    }
}

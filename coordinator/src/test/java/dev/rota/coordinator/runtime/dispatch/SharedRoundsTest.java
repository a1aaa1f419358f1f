package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.GatePurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SharedRoundsTest {
    private final SharedRounds rounds = new SharedRounds(() -> Situation.T0);
    private final List<Consumer<SortedMap<String, NodeObservation>>> started = new ArrayList<>();
    private final List<String> served = new ArrayList<>();

    private void due(String rollout, String gate) {
        Effect.ObserveGate effect =
                new Effect.ObserveGate(rollout, gate, GatePurpose.VERIFY, 1, false, false, Situation.T0);
        rounds.observe(effect, started::add, (asked, view) -> served.add(gate));
    }

    private void finish(int round) {
        started.get(round).accept(new TreeMap<>());
    }

    @Test
    void gatesNeverJoinARoundInProgressAndShareTheNextOne() {
        due("r1", "a");
        due("r1", "b");
        due("r1", "c");
        assertThat(started).hasSize(1);

        finish(0);
        assertThat(served).containsExactly("a");
        finish(1);
        assertThat(served).containsExactly("a", "b", "c");
        assertThat(started).hasSize(2);
    }

    @Test
    void rolloutsDoNotWaitForEachOther() {
        due("r1", "a");
        due("r2", "b");

        finish(1);

        assertThat(served).containsExactly("b");
    }

    @Test
    void aRoundOfAnEarlierTermServesNoGate() {
        due("r1", "old");
        rounds.clear();
        due("r1", "new");

        finish(0);
        assertThat(served).isEmpty();
        finish(1);
        assertThat(served).containsExactly("new");
    }
}

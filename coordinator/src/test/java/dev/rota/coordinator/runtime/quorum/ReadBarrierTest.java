package dev.rota.coordinator.runtime.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadBarrierTest {
    private final List<CompletableFuture<Void>> rounds = new ArrayList<>();
    private final Journal journal = (Journal) Proxy.newProxyInstance(
            Journal.class.getClassLoader(), new Class<?>[] {Journal.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("leader")) {
                    return true;
                }
                CompletableFuture<Void> round = new CompletableFuture<>();
                rounds.add(round);
                return round;
            });
    private final ReadBarrier reads = new ReadBarrier(
            journal,
            new CoordinatorMembers(
                    journal,
                    CoordinatorState::empty,
                    () -> FeatureLevel.SUPPORTED,
                    new CoordinatorAddresses("c1", new TreeMap<>())));

    @Test
    void questionsThatComeDuringARoundShareTheNextOne() {
        CompletableFuture<Void> first = reads.fresh();
        CompletableFuture<Void> second = reads.fresh();
        CompletableFuture<Void> third = reads.fresh();
        assertThat(rounds).hasSize(1);

        rounds.get(0).complete(null);

        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        assertThat(rounds).hasSize(2);

        rounds.get(1).complete(null);

        assertThat(second).isCompleted();
        assertThat(third).isCompleted();
        assertThat(rounds).hasSize(2);
    }

    @Test
    void aRoundThatFailsFailsItsOwnQuestionsOnly() {
        CompletableFuture<Void> first = reads.fresh();
        CompletableFuture<Void> second = reads.fresh();

        rounds.get(0).completeExceptionally(new IllegalStateException("broken"));
        rounds.get(1).complete(null);

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompleted();
    }
}

package dev.rota.coordinator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HealthTest {
    @Test
    void aLeaderWhoseLoopStopsIsNeitherAliveNorReadyUntilItTicksAgain() {
        AtomicLong nanos = new AtomicLong(-5);
        MemoryJournal journal = new MemoryJournal(MemoryJournal.empty(), 1);
        Health health = new Health(
                new CoordinatorMembers(
                        journal, CoordinatorState::empty, () -> 0, new CoordinatorAddresses("c1", new TreeMap<>())),
                nanos::get);

        nanos.addAndGet(Health.STALL_LIMIT.toNanos());
        assertThat(health.ready()).isTrue();

        nanos.incrementAndGet();
        assertThat(health.alive()).isFalse();
        assertThat(health.ready()).isFalse();

        health.tick();
        assertThat(health.ready()).isTrue();
    }
}

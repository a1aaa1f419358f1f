package dev.rota.coordinator.metrics;

import dev.rota.coordinator.port.Leadership;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Whether this coordinator is alive and ready. It never waits for the event loop, which may be what has stopped. Thread-safe. */
public final class Health {
    /** Thirty ticks: a busy coordinator must not be restarted. */
    static final Duration STALL_LIMIT = Duration.ofSeconds(30);

    private final Leadership leadership;
    private final LongSupplier nanoTime;
    private volatile long lastTick;

    /** {@code nanoTime} is monotonic, so that setting the host's clock does not fail the check. */
    public Health(Leadership leadership, LongSupplier nanoTime) {
        this.leadership = leadership;
        this.nanoTime = nanoTime;
        this.lastTick = nanoTime.getAsLong();
    }

    /** Call this from the event loop's timer. */
    public void tick() {
        lastTick = nanoTime.getAsLong();
    }

    boolean alive() {
        return nanoTime.getAsLong() - lastTick <= STALL_LIMIT.toNanos();
    }

    boolean leads() {
        return leadership.leads();
    }

    /** A member that loses its majority forgets the leader. */
    boolean hasLeader() {
        return !leadership.leaderName().isEmpty();
    }

    boolean ready() {
        return alive() && hasLeader();
    }
}

package dev.rota.coordinator.runtime.agents;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Relates an agent's clock to this coordinator's, to date results that carry no execution token. Thread-safe. */
public final class AgentClock {
    /** Allows for the difference between the clocks of two coordinators. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private final CompletableFuture<Void> sampled = new CompletableFuture<>();
    /** The smallest observed lead of the agent's clock. With the minimum, delays and clock adjustments never make a result look older. */
    private Optional<Duration> offset = Optional.empty();

    void sample(Instant sent, Instant received) {
        Duration seen = Duration.between(received, sent);
        synchronized (this) {
            offset = Optional.of(
                    offset.filter(least -> least.compareTo(seen) < 0).orElse(seen));
        }
        sampled.complete(null);
    }

    /** Completes with the first sample. Until then the two clocks are taken to agree. */
    public CompletableFuture<Void> sampled() {
        return sampled;
    }

    /** Whether a time on the agent's clock is clearly before a time on the coordinator's. */
    public synchronized boolean isBefore(Instant onAgent, Instant onCoordinator) {
        return onAgent.plus(TOLERANCE).isBefore(onCoordinator.plus(offset.orElse(Duration.ZERO)));
    }
}

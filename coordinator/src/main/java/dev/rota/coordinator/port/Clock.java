package dev.rota.coordinator.port;

import java.time.Duration;
import java.time.Instant;

/** The time of day; stamped on proposals by the leader, never read by the core. */
@FunctionalInterface
public interface Clock {
    Instant now();

    /**
     * Monotonic time since an arbitrary origin, so only differences are meaningful. The default uses the time of day, which suits a clock
     * that cannot be set.
     */
    default Duration passed() {
        return Duration.between(Instant.EPOCH, now());
    }
}

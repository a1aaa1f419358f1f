package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.Optional;

/** Frozen copy of {@code domain.Budget} as of journal format 6. */
public record Budget(Optional<Duration> downtime, Optional<Long> failedProbes) {
    public static Budget none() {
        return new Budget(Optional.empty(), Optional.empty());
    }
}

package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.Optional;

public record Budget(Optional<Duration> downtime, Optional<Long> failedProbes) {
    public static Budget none() {
        return new Budget(Optional.empty(), Optional.empty());
    }
}

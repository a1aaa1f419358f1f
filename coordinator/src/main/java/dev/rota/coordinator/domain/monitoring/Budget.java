package dev.rota.coordinator.domain.monitoring;

import java.time.Duration;
import java.util.Optional;

/**
 * Limits on downtime and failed external probes. Exceeding either holds the rollout.
 *
 * @param downtime the total allowed downtime of all outages; empty for no limit
 * @param failedProbes the allowed number of failed probes; empty for no limit
 */
public record Budget(Optional<Duration> downtime, Optional<Long> failedProbes) {
    public static Budget none() {
        return new Budget(Optional.empty(), Optional.empty());
    }

    public boolean unlimited() {
        return downtime.isEmpty() && failedProbes.isEmpty();
    }
}

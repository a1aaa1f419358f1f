package dev.rota.coordinator.domain.monitoring;

import java.time.Duration;

/**
 * The target and timing of a cluster's external probe.
 *
 * @param what a one-line description of the probe; equal for equal probes
 * @param every the interval between the starts of two probes, at least 200 ms
 * @param timeout the time after which an unanswered probe fails
 */
public record ProbePlan(String what, Duration every, Duration timeout) {
    /** The longest time between two probes that does not count as a monitoring gap. It allows for one missed probe. */
    public Duration hole() {
        return every.multipliedBy(2).plus(timeout);
    }

    /** The age beyond which a result is stale. */
    public Duration fresh() {
        return every.multipliedBy(2);
    }
}

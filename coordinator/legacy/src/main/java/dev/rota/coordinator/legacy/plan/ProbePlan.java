package dev.rota.coordinator.legacy.plan;

import java.time.Duration;

/** Frozen copy of {@code domain.ProbePlan} as of journal format 6. */
public record ProbePlan(String what, Duration every, Duration timeout) {
    public Duration hole() {
        return every.multipliedBy(2).plus(timeout);
    }

    public Duration fresh() {
        return every.multipliedBy(2);
    }
}

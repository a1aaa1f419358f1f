package dev.rota.coordinator.legacy.plan;

import java.time.Duration;

public record ProbePlan(String what, Duration every, Duration timeout) {
    public Duration hole() {
        return every.multipliedBy(2).plus(timeout);
    }

    public Duration fresh() {
        return every.multipliedBy(2);
    }
}

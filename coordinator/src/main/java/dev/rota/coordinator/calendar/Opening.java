package dev.rota.coordinator.calendar;

import java.time.Duration;
import java.time.Instant;

/**
 * A half-open time interval in which work may start.
 *
 * @param from its first instant
 * @param to the first instant after it
 */
public record Opening(Instant from, Instant to) {
    public boolean covers(Instant t) {
        return !t.isBefore(from) && t.isBefore(to);
    }

    public Duration length() {
        return Duration.between(from, to);
    }
}

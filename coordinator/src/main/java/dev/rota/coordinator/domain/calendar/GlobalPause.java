package dev.rota.coordinator.domain.calendar;

import java.time.Instant;

/** An operator's pause of all rollouts, in force until released. */
public record GlobalPause(String reason, String by, Instant at) {
    /** Explains to an operator why no work may start. */
    public String sentence() {
        return by + " paused all rollouts: " + reason;
    }
}

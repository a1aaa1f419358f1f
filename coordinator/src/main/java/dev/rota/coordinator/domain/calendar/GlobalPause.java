package dev.rota.coordinator.domain.calendar;

import java.time.Instant;

/** An operator's pause of all rollouts, in force until released. */
public record GlobalPause(String reason, String by, Instant at) {
    /** How {@code by} begins if a restore or a recovery of the coordinator has set the pause. No operator's name has a space. */
    public static final String RECOVERY = "rota-coordinator ";

    public boolean followsRecovery() {
        return by.startsWith(RECOVERY);
    }

    /** Explains to an operator why no work may start. */
    public String sentence() {
        return by + " paused all rollouts: " + reason;
    }
}

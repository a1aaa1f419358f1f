package dev.rota.coordinator.legacy.domain;

import java.time.Instant;

/** Frozen copy of {@code domain.Standstill} as of journal format 6. */
public record Standstill(String reason, String by, Instant at) {
    public String sentence() {
        return by + " has stopped everything: " + reason;
    }
}

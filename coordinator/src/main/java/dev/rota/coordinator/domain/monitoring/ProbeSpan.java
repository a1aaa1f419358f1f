package dev.rota.coordinator.domain.monitoring;

import java.time.Instant;

/**
 * Consecutive probes with the same outcome and no gap between them.
 *
 * @param first when the first probe was sent, by the leader's clock
 * @param last when the last probe was sent
 * @param count at least 1
 * @param said the message of the last probe, or empty
 */
public record ProbeSpan(boolean ok, Instant first, Instant last, long count, String said) {
    public static ProbeSpan of(boolean ok, Instant at, String said) {
        return new ProbeSpan(ok, at, at, 1, said);
    }

    /** Extends the span by one probe with the same outcome. */
    public ProbeSpan and(Instant at, String what) {
        return new ProbeSpan(ok, first, at, count + 1, what);
    }
}

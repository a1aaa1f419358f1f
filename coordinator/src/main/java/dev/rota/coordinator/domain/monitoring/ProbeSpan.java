package dev.rota.coordinator.domain.monitoring;

import java.time.Instant;

/**
 * Consecutive probes with the same outcome and no gap between them.
 *
 * @param first when the first of them was sent, by the leader's clock
 * @param last when the last of them was sent
 * @param count at least 1
 * @param said the message of the last probe, or empty
 */
public record ProbeSpan(boolean ok, Instant first, Instant last, long count, String said) {
    /** One probe. */
    public static ProbeSpan of(boolean ok, Instant at, String said) {
        return new ProbeSpan(ok, at, at, 1, said);
    }

    /** With one more probe of the same outcome. */
    public ProbeSpan and(Instant at, String what) {
        return new ProbeSpan(ok, first, at, count + 1, what);
    }
}

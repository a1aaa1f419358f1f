package dev.rota.coordinator.domain.access;

import java.time.Duration;
import java.time.Instant;

/**
 * A certificate that a coordinator issued or that a client presented.
 *
 * @param role the operator's role; empty for other principals
 * @param renewable whether Rota's own authority issued it
 */
public record KnownCertificate(
        Principal principal, String role, Instant issuedAt, Instant expiresAt, boolean renewable) {
    /** How long before an expiry Rota warns. */
    public static final Duration WARNING_PERIOD = Duration.ofDays(30);

    /** Whether it has expired, or will within the warning period. */
    public boolean expiring(Instant now) {
        return now.plus(WARNING_PERIOD).isAfter(expiresAt);
    }
}

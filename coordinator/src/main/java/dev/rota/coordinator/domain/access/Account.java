package dev.rota.coordinator.domain.access;

import java.time.Duration;
import java.time.Instant;

/**
 * A user who has signed in through the identity provider, and the provider's latest answer about them.
 *
 * @param name the operator's name, which stays with this issuer and subject for good
 * @param since the first sign-in
 * @param claimedName the name that the provider now gives them, with the prefix
 * @param role the label of their grant; empty if they have none
 * @param refreshToken empty if Rota cannot ask the provider again
 */
public record Account(
        String name,
        String issuer,
        String subject,
        Instant since,
        String claimedName,
        String role,
        String refreshToken,
        Instant confirmedAt) {
    /** How often Rota asks the provider again. */
    public static final Duration RENEWAL = Duration.ofMinutes(5);

    /** How long an answer counts. It outlasts a restart of the provider. */
    public static final Duration VALIDITY = Duration.ofMinutes(15);

    public boolean isConfirmed(Instant now) {
        return now.isBefore(confirmedAt.plus(VALIDITY));
    }

    /** Whether the person's rights have ended until their next sign-in. */
    public boolean isEnded() {
        return confirmedAt.equals(Instant.EPOCH);
    }

    public Account ended() {
        return answered(claimedName, role, "", Instant.EPOCH);
    }

    public Account withToken(String token) {
        return answered(claimedName, role, token, confirmedAt);
    }

    public Account answered(String currentName, String currentRole, String token, Instant at) {
        return new Account(name, issuer, subject, since, currentName, currentRole, token, at);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return name;
    }
}

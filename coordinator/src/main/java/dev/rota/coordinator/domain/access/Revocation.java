package dev.rota.coordinator.domain.access;

import java.time.Instant;
import java.util.List;

/**
 * Withdraws every certificate that a principal was issued up to {@code at}.
 *
 * @param kept the names that a revocation of {@link Principal#ALL_OPERATORS} leaves out
 */
public record Revocation(Principal principal, String by, String reason, Instant at, List<String> kept) {
    public Revocation {
        kept = List.copyOf(kept);
    }

    public Revocation(Principal principal, String by, String reason, Instant at) {
        this(principal, by, reason, at, List.of());
    }
}

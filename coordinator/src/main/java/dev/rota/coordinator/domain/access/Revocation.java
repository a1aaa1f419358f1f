package dev.rota.coordinator.domain.access;

import java.time.Instant;

/** Withdraws every certificate that a principal was issued up to {@code at}. */
public record Revocation(Principal principal, String by, String reason, Instant at) {}

package dev.rota.coordinator.domain.monitoring;

import java.time.Instant;
import java.util.Optional;

/**
 * The latest result of an external probe.
 *
 * @param at when it was answered, or given up
 * @param ok whether the service answered as it should
 * @param said the failure message; empty on success
 * @param failedAt when a probe last failed; empty: none of this leader's has
 */
public record ProbeResult(Instant at, boolean ok, String said, Optional<Instant> failedAt) {}

package dev.rota.coordinator.domain.monitoring;

import java.time.Instant;
import java.util.Optional;

/**
 * The latest result of an external probe.
 *
 * @param at when the probe was answered or timed out
 * @param ok whether the service answered as expected
 * @param said the failure message; empty on success
 * @param failedAt when a probe last failed; empty if none has failed under this leader
 */
public record ProbeResult(Instant at, boolean ok, String said, Optional<Instant> failedAt) {}

package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import java.time.Instant;

/**
 * A version a cluster was rolled back from.
 *
 * @param rollout the latest rollout in which that happened
 * @param why the cause of the failure
 */
public record FailedVersion(Version version, String rollout, Instant at, String why) {}

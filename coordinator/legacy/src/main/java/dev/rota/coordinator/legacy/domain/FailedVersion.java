package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Version;
import java.time.Instant;

/** Frozen copy of {@code domain.FailedVersion} as of journal format 6. */
public record FailedVersion(Version version, String rollout, Instant at, String why) {}

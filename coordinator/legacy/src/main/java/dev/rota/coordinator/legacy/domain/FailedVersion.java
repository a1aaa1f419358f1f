package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Version;
import java.time.Instant;

public record FailedVersion(Version version, String rollout, Instant at, String why) {}

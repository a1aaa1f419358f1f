package dev.rota.coordinator.legacy.domain;

import java.time.Instant;
import java.util.Optional;

public record ProbeSight(Instant at, boolean ok, String said, Optional<Instant> failedAt) {}

package dev.rota.coordinator.legacy.domain;

import java.time.Instant;
import java.util.Optional;

/** Frozen copy of {@code domain.ProbeSight} as of journal format 6. */
public record ProbeSight(Instant at, boolean ok, String said, Optional<Instant> failedAt) {}

package dev.rota.coordinator.legacy.domain;

import java.time.Instant;

/** Frozen copy of {@code domain.ProbeSpan} as of journal format 6. */
public record ProbeSpan(boolean ok, Instant first, Instant last, long count, String said) {}

package dev.rota.coordinator.legacy.domain;

import java.time.Instant;

public record ProbeSpan(boolean ok, Instant first, Instant last, long count, String said) {}

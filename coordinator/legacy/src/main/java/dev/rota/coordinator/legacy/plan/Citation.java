package dev.rota.coordinator.legacy.plan;

/** Frozen copy of {@code domain.Citation} as of journal format 6. */
public record Citation(String kind, String file, int firstLine, int lastLine, String quote) {}

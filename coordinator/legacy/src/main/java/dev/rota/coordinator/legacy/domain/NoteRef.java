package dev.rota.coordinator.legacy.domain;

/** Frozen copy of {@code domain.NoteRef} as of journal format 6. */
public record NoteRef(String path, String sha256, long sizeBytes) {}

package dev.rota.coordinator.legacy.plan;

import java.util.Optional;

/** Frozen copy of {@code domain.Undo} as of journal format 6. */
public record Undo(boolean possible, String sentence, Optional<Citation> cited) {}

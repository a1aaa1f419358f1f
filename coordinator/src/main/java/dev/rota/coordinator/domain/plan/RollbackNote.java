package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.notes.Citation;
import java.util.Optional;

/**
 * A statement that some effect of a hop can or cannot be rolled back.
 *
 * @param possible whether the effect can be rolled back
 * @param sentence for an operator
 * @param cited the lines of the notes that say so
 */
public record RollbackNote(boolean possible, String sentence, Optional<Citation> cited) {}

package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.language.ReleaseRange;
import java.util.Optional;

/**
 * A hop covered by release notes, with its location.
 *
 * @param from the releases it starts from; nothing when the notes do not say and no earlier release is known
 * @param to the release it leads to
 * @param firstLine first line of the notes for it, counted from 1
 * @param lastLine last line of the notes for it
 */
public record FoundHop(Optional<ReleaseRange> from, ReleaseRange to, String file, int firstLine, int lastLine) {}

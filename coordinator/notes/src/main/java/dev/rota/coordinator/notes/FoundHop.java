package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.language.ReleaseRange;
import java.util.Optional;

/**
 * A hop covered by release notes, with its location.
 *
 * @param from the source releases; empty if the notes name none and no earlier release is known
 * @param to the target release
 * @param firstLine first line of the notes for it, counted from 1
 * @param lastLine last line of the notes for it
 */
public record FoundHop(Optional<ReleaseRange> from, ReleaseRange to, String file, int firstLine, int lastLine) {}

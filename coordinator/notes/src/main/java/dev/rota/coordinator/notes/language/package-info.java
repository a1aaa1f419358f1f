/** Extracts statements, conditions and versions from sentences. */
@NullMarked
package dev.rota.coordinator.notes.language;

import org.jspecify.annotations.NullMarked;

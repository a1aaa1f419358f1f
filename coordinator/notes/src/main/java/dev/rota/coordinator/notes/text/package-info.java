/** Parses a note into blocks and sentences with source positions. */
@NullMarked
package dev.rota.coordinator.notes.text;

import org.jspecify.annotations.NullMarked;

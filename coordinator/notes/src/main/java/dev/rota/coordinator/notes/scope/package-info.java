/** Decides which releases a file, section or table row of a note is about. */
@NullMarked
package dev.rota.coordinator.notes.scope;

import org.jspecify.annotations.NullMarked;

/** Tokenizes sentences and matches them against phrase patterns. */
@NullMarked
package dev.rota.coordinator.notes.phrase;

import org.jspecify.annotations.NullMarked;

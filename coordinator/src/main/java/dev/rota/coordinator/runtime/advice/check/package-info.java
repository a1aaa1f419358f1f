/** Tries the requests of a remedy with the code that would handle them, and records what they cost. */
@NullMarked
package dev.rota.coordinator.runtime.advice.check;

import org.jspecify.annotations.NullMarked;

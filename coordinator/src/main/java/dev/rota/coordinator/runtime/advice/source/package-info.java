/** Generates the remedies that may suit a situation. */
@NullMarked
package dev.rota.coordinator.runtime.advice.source;

import org.jspecify.annotations.NullMarked;

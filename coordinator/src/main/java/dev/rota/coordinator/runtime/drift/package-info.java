/** Detects nodes and modules that differ from their recorded state. */
@NullMarked
package dev.rota.coordinator.runtime.drift;

import org.jspecify.annotations.NullMarked;

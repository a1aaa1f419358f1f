/** Wires the runtime components around the leader's event loop. */
@NullMarked
package dev.rota.coordinator.runtime;

import org.jspecify.annotations.NullMarked;

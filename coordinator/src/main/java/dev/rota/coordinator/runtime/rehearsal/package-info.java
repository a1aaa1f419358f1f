/** Starts rehearsals, sends them to agents and records their results. */
@NullMarked
package dev.rota.coordinator.runtime.rehearsal;

import org.jspecify.annotations.NullMarked;

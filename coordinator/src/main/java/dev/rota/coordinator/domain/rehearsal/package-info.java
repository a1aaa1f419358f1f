/** Rehearsals and their reports. */
@NullMarked
package dev.rota.coordinator.domain.rehearsal;

import org.jspecify.annotations.NullMarked;

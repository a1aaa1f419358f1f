/** Maintenance windows, freezes and the global pause. */
@NullMarked
package dev.rota.coordinator.domain.calendar;

import org.jspecify.annotations.NullMarked;

/** Changes the calendar and evaluates it for plans and rollouts. */
@NullMarked
package dev.rota.coordinator.runtime.calendar;

import org.jspecify.annotations.NullMarked;

/**
 * Computes window openings and calendar admission. The results depend on the host's time zone rules, so only the leader
 * computes them and commits the outcome.
 */
@NullMarked
package dev.rota.coordinator.calendar;

import org.jspecify.annotations.NullMarked;

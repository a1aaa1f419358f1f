/** Gathers planner inputs, checks preconditions, and commits and applies plans. */
@NullMarked
package dev.rota.coordinator.runtime.planning;

import org.jspecify.annotations.NullMarked;

/** The planner interface, with the inputs and results that all planners share. */
@NullMarked
package dev.rota.coordinator.plan;

import org.jspecify.annotations.NullMarked;

/** Runs external probes and blockers for active rollouts. */
@NullMarked
package dev.rota.coordinator.runtime.monitoring;

import org.jspecify.annotations.NullMarked;

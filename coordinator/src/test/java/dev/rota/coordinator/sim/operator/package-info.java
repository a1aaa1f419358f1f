/** Sequences of operator commands and faults across several rollouts, judged by a product that has real data. */
@NullMarked
package dev.rota.coordinator.sim.operator;

import org.jspecify.annotations.NullMarked;

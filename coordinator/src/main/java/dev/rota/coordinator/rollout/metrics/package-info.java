/** The rules for metric gates: when one is open, what it queries, and what its results mean. */
@NullMarked
package dev.rota.coordinator.rollout.metrics;

import org.jspecify.annotations.NullMarked;

/** Explains why a rollout waits and how an operator can continue it. */
@NullMarked
package dev.rota.coordinator.explain;

import org.jspecify.annotations.NullMarked;

/** Encodes the state of rollouts and script runs. */
@NullMarked
package dev.rota.coordinator.codec.rollout;

import org.jspecify.annotations.NullMarked;

/** The immutable state of a rollout, with its events and effects. */
@NullMarked
package dev.rota.coordinator.rollout.state;

import org.jspecify.annotations.NullMarked;

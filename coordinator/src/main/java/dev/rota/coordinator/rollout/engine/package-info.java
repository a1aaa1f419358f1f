/** The rollout state machine and its safety rules. */
@NullMarked
package dev.rota.coordinator.rollout.engine;

import org.jspecify.annotations.NullMarked;

/** The gates that judge a turn after it has ended: smoke tests and metrics. */
@NullMarked
package dev.rota.coordinator.rollout.turn;

import org.jspecify.annotations.NullMarked;

/** Sends committed steps to agents and commits their results. */
@NullMarked
package dev.rota.coordinator.runtime.dispatch;

import org.jspecify.annotations.NullMarked;

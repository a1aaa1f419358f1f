/** Derives facts from past rollouts: changes made, rollback attempts and durations. */
@NullMarked
package dev.rota.coordinator.history;

import org.jspecify.annotations.NullMarked;

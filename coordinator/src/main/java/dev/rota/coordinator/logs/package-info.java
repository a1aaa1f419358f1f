/** Stores step output and notification deliveries on disk. No rollout decision depends on them. */
@NullMarked
package dev.rota.coordinator.logs;

import org.jspecify.annotations.NullMarked;

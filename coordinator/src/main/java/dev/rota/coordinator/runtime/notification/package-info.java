/** Queues, delivers and retries notifications. */
@NullMarked
package dev.rota.coordinator.runtime.notification;

import org.jspecify.annotations.NullMarked;

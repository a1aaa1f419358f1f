/** Streamed uploads and subscriptions, independent of the transport. */
@NullMarked
package dev.rota.coordinator.service.stream;

import org.jspecify.annotations.NullMarked;

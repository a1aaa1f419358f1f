/** Prometheus metrics and health checks over HTTP. */
@NullMarked
package dev.rota.coordinator.metrics;

import org.jspecify.annotations.NullMarked;

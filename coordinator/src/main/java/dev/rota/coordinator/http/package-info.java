/** The embedded HTTP server that the console and the metrics share. */
@NullMarked
package dev.rota.coordinator.http;

import org.jspecify.annotations.NullMarked;

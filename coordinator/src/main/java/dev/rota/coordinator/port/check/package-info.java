/** Interfaces and settings for external checks. */
@NullMarked
package dev.rota.coordinator.port.check;

import org.jspecify.annotations.NullMarked;

/** Outbound HTTP, TCP and local commands, for external checks and notifications. */
@NullMarked
package dev.rota.coordinator.check;

import org.jspecify.annotations.NullMarked;

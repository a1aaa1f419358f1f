/** Requests that a node makes for itself. */
@NullMarked
package dev.rota.coordinator.service.node;

import org.jspecify.annotations.NullMarked;

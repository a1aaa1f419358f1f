/** Builds the requests that Rota suggests, and their command lines. */
@NullMarked
package dev.rota.coordinator.runtime.request;

import org.jspecify.annotations.NullMarked;

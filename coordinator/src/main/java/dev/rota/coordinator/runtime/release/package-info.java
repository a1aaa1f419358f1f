/** Checks release sources, fetches releases, and runs release policies. */
@NullMarked
package dev.rota.coordinator.runtime.release;

import org.jspecify.annotations.NullMarked;

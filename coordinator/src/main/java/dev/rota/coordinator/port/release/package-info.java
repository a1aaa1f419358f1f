/** The sources of releases, and their configuration. */
@NullMarked
package dev.rota.coordinator.port.release;

import org.jspecify.annotations.NullMarked;

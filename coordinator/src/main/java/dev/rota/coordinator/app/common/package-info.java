/** Exit codes and version information that all commands share. */
@NullMarked
package dev.rota.coordinator.app.common;

import org.jspecify.annotations.NullMarked;

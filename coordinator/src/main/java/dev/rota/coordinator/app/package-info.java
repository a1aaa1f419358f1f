/** The rota-coordinator program: commands, wiring, startup and shutdown. */
@NullMarked
package dev.rota.coordinator.app;

import org.jspecify.annotations.NullMarked;

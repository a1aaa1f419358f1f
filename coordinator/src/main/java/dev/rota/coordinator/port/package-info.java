/** Interfaces from the runtime to the journal, agents, artifact storage and clock. */
@NullMarked
package dev.rota.coordinator.port;

import org.jspecify.annotations.NullMarked;

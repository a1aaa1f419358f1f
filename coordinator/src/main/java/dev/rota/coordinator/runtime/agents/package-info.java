/** Tracks connected agents and queries them. */
@NullMarked
package dev.rota.coordinator.runtime.agents;

import org.jspecify.annotations.NullMarked;

/** Creates the agent's components from its settings. */
@NullMarked
package dev.rota.agent.wiring;

import org.jspecify.annotations.NullMarked;

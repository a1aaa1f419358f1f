/** Runs Docker and Compose, and stores what Rota remembers of a service. */
@NullMarked
package dev.rota.agent.action.compose.host;

import org.jspecify.annotations.NullMarked;

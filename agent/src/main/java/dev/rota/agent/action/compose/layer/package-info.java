/** Finds and keeps what containers have written outside their mounts. */
@NullMarked
package dev.rota.agent.action.compose.layer;

import org.jspecify.annotations.NullMarked;

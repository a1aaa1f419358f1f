/** Crash-safe file writes and operations on directory trees. */
@NullMarked
package dev.rota.agent.file;

import org.jspecify.annotations.NullMarked;

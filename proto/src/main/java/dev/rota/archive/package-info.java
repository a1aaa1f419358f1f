/** Reads and validates archives. The coordinator checks uploads, and the agent unpacks, verifies and restores, with this code. */
@NullMarked
package dev.rota.archive;

import org.jspecify.annotations.NullMarked;

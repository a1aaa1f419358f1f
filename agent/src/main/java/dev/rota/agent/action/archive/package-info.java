/** Creates, verifies and restores backup archives, and extracts archives safely. */
@NullMarked
package dev.rota.agent.action.archive;

import org.jspecify.annotations.NullMarked;

/** Validates scripts and executes their runs on the leader. */
@NullMarked
package dev.rota.coordinator.runtime.script;

import org.jspecify.annotations.NullMarked;

/** Coordinator membership and linearizable reads. */
@NullMarked
package dev.rota.coordinator.runtime.quorum;

import org.jspecify.annotations.NullMarked;

/** The single-threaded event loop and the replica of the committed state. */
@NullMarked
package dev.rota.coordinator.runtime.loop;

import org.jspecify.annotations.NullMarked;

/** Scripts and the pure state machine of their runs. */
@NullMarked
package dev.rota.coordinator.script;

import org.jspecify.annotations.NullMarked;

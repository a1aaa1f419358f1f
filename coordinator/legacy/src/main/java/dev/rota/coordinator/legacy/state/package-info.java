/** The frozen node states and events of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.state;

import org.jspecify.annotations.NullMarked;

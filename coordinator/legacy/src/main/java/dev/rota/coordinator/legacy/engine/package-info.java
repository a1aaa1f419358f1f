/** The frozen rollout engine of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.engine;

import org.jspecify.annotations.NullMarked;

/** Chooses soft or full-stop mode from the recipe and the release notes. */
@NullMarked
package dev.rota.coordinator.plan.mode;

import org.jspecify.annotations.NullMarked;

/** Finds the hops between two versions. */
@NullMarked
package dev.rota.coordinator.plan.path;

import org.jspecify.annotations.NullMarked;

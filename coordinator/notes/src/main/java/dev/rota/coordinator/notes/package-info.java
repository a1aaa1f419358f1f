/** Analyses release notes without I/O: findings with their source lines, hops, and the verdict for a hop. */
@NullMarked
package dev.rota.coordinator.notes;

import org.jspecify.annotations.NullMarked;

/** Clusters, nodes and the observations that agents report. */
@NullMarked
package dev.rota.coordinator.domain.inventory;

import org.jspecify.annotations.NullMarked;

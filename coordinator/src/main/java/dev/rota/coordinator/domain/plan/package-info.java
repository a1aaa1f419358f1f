/** A plan and its parts. */
@NullMarked
package dev.rota.coordinator.domain.plan;

import org.jspecify.annotations.NullMarked;

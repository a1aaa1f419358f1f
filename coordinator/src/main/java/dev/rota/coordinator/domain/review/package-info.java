/** Operators' reviews of release notes. */
@NullMarked
package dev.rota.coordinator.domain.review;

import org.jspecify.annotations.NullMarked;

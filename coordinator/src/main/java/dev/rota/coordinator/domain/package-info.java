/** Basic immutable values that the other domain packages share. */
@NullMarked
package dev.rota.coordinator.domain;

import org.jspecify.annotations.NullMarked;

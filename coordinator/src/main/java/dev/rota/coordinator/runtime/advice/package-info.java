/** Decides which remedies a cluster is offered, and in which order. Start at {@code Adviser}. */
@NullMarked
package dev.rota.coordinator.runtime.advice;

import org.jspecify.annotations.NullMarked;

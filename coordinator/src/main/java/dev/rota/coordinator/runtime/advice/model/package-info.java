/** The immutable values of advice: the situation, a remedy, and the order of remedies. */
@NullMarked
package dev.rota.coordinator.runtime.advice.model;

import org.jspecify.annotations.NullMarked;

/** Diagnoses problems that need an operator, and repairs or accepts them. */
@NullMarked
package dev.rota.coordinator.runtime.doctor;

import org.jspecify.annotations.NullMarked;

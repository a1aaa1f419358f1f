/** The rule that a second operator approves a plan. */
@NullMarked
package dev.rota.coordinator.runtime.approval;

import org.jspecify.annotations.NullMarked;

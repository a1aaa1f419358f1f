/** What a rehearsal takes from a plan, and what its result means for plans. */
@NullMarked
package dev.rota.coordinator.plan.rehearsal;

import org.jspecify.annotations.NullMarked;

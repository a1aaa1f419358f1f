/** Operator requests about rehearsals. */
@NullMarked
package dev.rota.coordinator.service.rehearsal;

import org.jspecify.annotations.NullMarked;

/** The replicated journal: connects the Raft core to JGroups and implements the journal port. */
@NullMarked
package dev.rota.coordinator.journal;

import org.jspecify.annotations.NullMarked;

/** Raft log replication, vote counting and membership changes. */
@NullMarked
package dev.rota.coordinator.journal.raft;

import org.jspecify.annotations.NullMarked;

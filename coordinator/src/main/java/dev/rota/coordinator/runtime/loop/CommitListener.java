package dev.rota.coordinator.runtime.loop;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;

/** Receives every accepted, committed entry in order, on every member. */
@FunctionalInterface
public interface CommitListener {
    /** Called on the journal's thread: it must neither wait nor throw. */
    void applied(long index, Entry entry, CoordinatorState before, CoordinatorState after);
}

package dev.rota.coordinator.legacy;

import dev.rota.coordinator.legacy.format.EntryCodec;
import dev.rota.coordinator.legacy.format.StateChangeCodec;
import dev.rota.coordinator.legacy.format.StateCodec;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.coordinator.legacy.ledger.Ledger;
import dev.rota.wire.journal.v1.StateChangeRecord;
import dev.rota.wire.journal.v1.StateRecord;

/** Imports formats 1 to 6: the frozen engine's immutable state, which translates their entries into state changes. */
public final class LegacyState {
    private final CoordinatorState state;

    private LegacyState(CoordinatorState state) {
        this.state = state;
    }

    /** The frozen engine's decision on an entry. */
    public sealed interface Decision {}

    /** An accepted entry, with the state that follows. */
    public record Accepted(LegacyState state, StateChangeRecord change) implements Decision {}

    /** An entry without effect. These formats also store refused requests. */
    public record Rejected(String code) implements Decision {}

    /** The state before the first entry. */
    public static LegacyState empty() {
        return new LegacyState(CoordinatorState.empty());
    }

    /** The state in a snapshot of formats 1 to 6. */
    public static LegacyState restore(StateRecord snapshot) {
        return new LegacyState(StateCodec.decode(snapshot));
    }

    /** Decides an entry exactly as the releases that wrote these formats do. */
    public Decision apply(byte[] entry) {
        Ledger.Outcome outcome = Ledger.apply(state, EntryCodec.decode(entry));
        if (outcome instanceof Ledger.Outcome.Accepted a) {
            return new Accepted(new LegacyState(a.state()), StateChangeCodec.diff(state, a.state()));
        }
        return new Rejected(((Ledger.Outcome.Rejected) outcome).code());
    }
}

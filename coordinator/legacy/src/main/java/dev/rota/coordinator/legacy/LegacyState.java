package dev.rota.coordinator.legacy;

import dev.rota.coordinator.legacy.format.EntryCodec;
import dev.rota.coordinator.legacy.format.SnapshotCodec;
import dev.rota.coordinator.legacy.format.StateChangeCodec;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.coordinator.legacy.ledger.Ledger;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.StateChangeRecord;

/** The frozen engine's immutable state, which translates entries of formats 1 to 6 into state changes. */
public final class LegacyState {
    private final CoordinatorState state;

    private LegacyState(CoordinatorState state) {
        this.state = state;
    }

    /** The frozen engine's decision on an entry. */
    public sealed interface Decision {}

    /** An accepted entry; {@code subject} is the id of what it created or changed. */
    public record Accepted(LegacyState state, StateChangeRecord change, String subject) implements Decision {}

    /** An entry without effect. These formats also store refused requests. */
    public record Rejected(String code, String reason) implements Decision {}

    /** The state before the first entry. */
    public static LegacyState empty() {
        return new LegacyState(CoordinatorState.empty());
    }

    /** The state in a snapshot of formats 1 to 6. */
    public static LegacyState restore(byte[] snapshot) {
        return new LegacyState(SnapshotCodec.decode(snapshot));
    }

    /** The entry in the lowest format that can hold it. Fields that these formats lack are dropped. */
    public static byte[] encode(EntryRecord entry) {
        return EntryCodec.encode(
                EntryCodec.decode(entry.toBuilder().setFormat(1).build().toByteArray()));
    }

    /** Decides an entry exactly as the releases that wrote these formats do. */
    public Decision apply(byte[] entry) {
        Ledger.Outcome outcome = Ledger.apply(state, EntryCodec.decode(entry));
        if (outcome instanceof Ledger.Outcome.Accepted a) {
            return new Accepted(new LegacyState(a.state()), StateChangeCodec.diff(state, a.state()), a.subject());
        }
        Ledger.Outcome.Rejected r = (Ledger.Outcome.Rejected) outcome;
        return new Rejected(r.code(), r.reason());
    }

    /** A snapshot in the lowest format that can hold this state. */
    public byte[] snapshot() {
        return SnapshotCodec.encode(state);
    }
}

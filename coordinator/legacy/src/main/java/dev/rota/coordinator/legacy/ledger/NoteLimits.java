package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.ledger.Ledger.Outcome;
import dev.rota.wire.journal.v1.NoteRecord;
import java.util.Collection;
import java.util.Optional;

/** Frozen copy of {@code rollout.NoteLimits} as of journal format 6. */
public final class NoteLimits {
    private static final String ADVICE =
            ": import only what speaks of upgrades, and with --prune what is there no longer";

    private NoteLimits() {}

    public static Optional<Outcome.Rejected> exceeded(String product, Collection<NoteRecord> notes) {
        if (notes.size() > CoordinatorState.MAX_NOTES) {
            return Optional.of(new Outcome.Rejected(
                    "TOO_MANY_NOTES",
                    product + " would have " + notes.size() + " notes, at most " + CoordinatorState.MAX_NOTES
                            + " are kept" + ADVICE));
        }
        long bytes = notes.stream().mapToLong(NoteRecord::getSizeBytes).sum();
        return bytes <= CoordinatorState.MAX_NOTES_BYTES
                ? Optional.empty()
                : Optional.of(new Outcome.Rejected(
                        "NOTES_TOO_LARGE",
                        "the notes of " + product + " would have " + bytes + " bytes, at most "
                                + CoordinatorState.MAX_NOTES_BYTES + " are kept" + ADVICE));
    }
}

package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import java.util.Collection;
import java.util.Optional;

/** Limits the number and total size of a product's notes. */
public final class NoteLimits {
    private static final String ADVICE = "; import only notes about upgrades, and use --prune to remove obsolete ones";

    private NoteLimits() {}

    /** Rejects notes that exceed a limit. */
    public static Optional<Outcome.Rejected> exceeded(String product, Collection<NoteRef> notes) {
        if (notes.size() > NoteRef.MAX_COUNT) {
            return Optional.of(new Outcome.Rejected(
                    RefusalCode.TOO_MANY_NOTES,
                    product + " would have " + notes.size() + " notes, the limit is " + NoteRef.MAX_COUNT + ADVICE));
        }
        long bytes = notes.stream().mapToLong(NoteRef::sizeBytes).sum();
        return bytes <= NoteRef.MAX_TOTAL_BYTES
                ? Optional.empty()
                : Optional.of(new Outcome.Rejected(
                        RefusalCode.NOTES_TOO_LARGE,
                        "the notes of " + product + " would total " + bytes + " bytes, the limit is "
                                + NoteRef.MAX_TOTAL_BYTES + ADVICE));
    }
}

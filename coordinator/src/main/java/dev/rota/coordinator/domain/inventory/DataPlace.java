package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.text.Labelled;

/**
 * One place where an application keeps data, such as a directory, a database or a bucket.
 *
 * @param name what an operator accepts it by
 * @param detail may be empty
 */
public record DataPlace(State state, String name, String detail) {
    /** What becomes of the data. */
    public enum State implements Labelled {
        /** It is in the backup. */
        RESTORED,
        /** A rollback leaves it alone, and it fits the restored rest. */
        LEFT,
        /** It belongs to something else. */
        FOREIGN,
        /** It may not fit what a rollback restores. */
        UNCOVERED,
        /** The node's turn drops it. */
        TRANSIENT;

        /** A label that Rota does not know promises nothing. */
        public static State of(String label) {
            return Labelled.find(values(), label).orElse(UNCOVERED);
        }
    }

    public String described() {
        return detail.isEmpty() ? name : name + " (" + detail + ")";
    }
}

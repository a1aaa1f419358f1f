package dev.rota.coordinator.notes.sql;

import dev.rota.contract.text.Labelled;
import java.util.Optional;

/**
 * One SQL statement of a note, as it is written.
 *
 * @param text without its delimiter
 * @param effect what it does to nodes of the old release that still run
 * @param problem why it cannot be run as it is written, if so
 */
public record SqlStatement(String text, int firstLine, int lastLine, Effect effect, Optional<String> problem) {
    /** When a statement may run while nodes take turns. */
    public enum Effect implements Labelled {
        /** Additive: runs before the first node. */
        EXPAND,
        /** Removes or tightens: runs after the last node. */
        CONTRACT,
        /** Changes rows. */
        DATA,
        /** Only reads. */
        READ,
        /** Session commands, procedures and unknown statements. */
        OTHER
    }
}

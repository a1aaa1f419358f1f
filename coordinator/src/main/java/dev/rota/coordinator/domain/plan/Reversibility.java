package dev.rota.coordinator.domain.plan;

import dev.rota.contract.text.Labelled;

/** The extent to which a rollback is possible, ordered from best to worst. */
public enum Reversibility implements Labelled {
    /** The old release can use the data as it is. */
    REVERSIBLE,
    /** Backups must be restored, which loses all later writes. */
    WITH_RESTORE,
    /** Rota cannot roll back. */
    IRREVERSIBLE;

    /** Returns the worse of the two, because the worst part limits the whole rollback. */
    public Reversibility and(Reversibility other) {
        return compareTo(other) >= 0 ? this : other;
    }
}

package dev.rota.coordinator.domain.plan;

/** The extent to which a rollback is possible, ordered from best to worst. */
public enum Reversibility {
    /** The old release can use the data as it is. */
    REVERSIBLE("reversible"),
    /** Backups must be restored, which loses all later writes. */
    WITH_RESTORE("with-restore"),
    /** Rota cannot roll back. */
    IRREVERSIBLE("irreversible");

    private final String label;

    Reversibility(String label) {
        this.label = label;
    }

    /** The name used on the wire and in reports. */
    public String label() {
        return label;
    }

    /** Returns the worse of the two, because the worst part limits the whole rollback. */
    public Reversibility and(Reversibility other) {
        return compareTo(other) >= 0 ? this : other;
    }
}

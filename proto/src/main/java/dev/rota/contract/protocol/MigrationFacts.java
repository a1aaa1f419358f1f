package dev.rota.contract.protocol;

/** Names of the facts that a failed {@code migrate} step may have. */
public final class MigrationFacts {
    /** The migration that the recipe reported as failed. */
    public static final String FAILED = "migration.failed";
    /** Who accepted it as repaired, when and why. */
    public static final String ACCEPTED = "migration.accepted";

    private MigrationFacts() {}
}

package dev.rota.coordinator.domain.review;

/** When an upgrade needs a verdict on its release notes. */
public enum ReviewRule {
    OPTIONAL,
    /** For a hop whose notes have passages to review. */
    PASSAGES,
    /** Also for a hop whose notes are missing. */
    REQUIRED,
    /** Also for every hop that the recipe does not list as tested. */
    ALWAYS
}

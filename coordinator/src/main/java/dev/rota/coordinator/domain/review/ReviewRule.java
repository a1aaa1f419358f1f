package dev.rota.coordinator.domain.review;

/** When an upgrade needs a verdict on its release notes. */
public enum ReviewRule {
    OPTIONAL,
    /** For a hop with passages to review. */
    REQUIRED,
    /** Also for every hop that the recipe does not list as tested. */
    ALWAYS
}

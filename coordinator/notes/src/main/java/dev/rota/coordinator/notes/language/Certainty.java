package dev.rota.coordinator.notes.language;

/** How much a statement weighs, in descending order. */
public enum Certainty {
    /** Stated explicitly. */
    SURE,
    /** Stated with "may" or "might", or in words that no phrase matches. A ban makes the verdict unclear. */
    POSSIBLE,
    /** It may only qualify a permission. A ban makes the verdict unclear unless the notes permit a soft upgrade. */
    CAVEAT,
    /** It reads like a ban but seems to be about something else. It is left to the review list. */
    DISMISSED;

    /** The lesser of the two. */
    public Certainty atMost(Certainty other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** The greater of the two. */
    Certainty atLeast(Certainty other) {
        return compareTo(other) <= 0 ? this : other;
    }
}

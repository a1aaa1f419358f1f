package dev.rota.coordinator.domain.review;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.Citation;
import java.util.List;

/**
 * What a plan records about the review of one hop's notes.
 *
 * @param digest of the notes and passages; a review counts only for the same digest
 * @param passages the most suspicious ones, at most {@value #MAX_PASSAGES}
 * @param count the total number of passages
 * @param alarm the notes reader's objection to a soft upgrade
 * @param effect the effect of the verdicts recorded at planning time
 */
public record PlannedReview(
        Version from, Version to, String digest, List<Citation> passages, int count, Alarm alarm, Effect effect) {
    public static final int MAX_PASSAGES = 20;
    /** The kind of the passage that stands for releases without notes. */
    public static final String MISSING = "missing-notes";

    public PlannedReview {
        passages = List.copyOf(passages);
    }

    /** The reader's objection to a soft upgrade. */
    public enum Alarm {
        NONE,
        /** Unclear or missing notes, or a stop step. Any operator can clear it. */
        DOUBT,
        /** A definite ban, which only an admin can override. */
        BAN
    }

    /** How reviews change the choice of the mode. */
    public enum Effect {
        NONE,
        CLEARED,
        FORBIDDEN
    }

    /** Whether the only passage is the one that stands for missing notes. */
    public boolean onlyMissing() {
        return count == 1 && passages.get(0).kind().equals(MISSING);
    }

    public PlannedReview with(Effect changed) {
        return new PlannedReview(from, to, digest, passages, count, alarm, changed);
    }

    /** The command that shows all passages. */
    public String command(String product, ReviewFacts facts) {
        return "rota releases review " + product + " " + to + " --from " + from + facts.options();
    }
}

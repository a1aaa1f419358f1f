package dev.rota.coordinator.notes;

import dev.rota.contract.text.Labelled;
import java.util.List;
import java.util.Optional;

/**
 * The conclusion of the release notes on whether a hop may be soft, with reasons.
 *
 * @param reasons all evaluated reasons, the decisive one first
 */
public record NotesVerdict(Outcome outcome, List<Reason> reasons) {
    public NotesVerdict {
        reasons = List.copyOf(reasons);
    }

    public enum Outcome implements Labelled {
        /** A statement allows a soft upgrade and none forbids it. */
        SOFT,
        /** A statement forbids it. */
        FULL_STOP,
        /** A condition is unknown, or the notes are contradictory or unreadable. Counts as a ban. */
        UNCLEAR,
        /** The notes say nothing about it. */
        SILENT
    }

    /**
     * One reason for the verdict.
     *
     * @param decided whether it determined the outcome
     * @param finding the supporting finding, if any
     */
    public record Reason(String sentence, boolean decided, Optional<Finding> finding) {}

    /** The code of the decision table: {@code NOTES_BAN}, {@code NOTES_UNCLEAR}, or nothing when the notes do not decide. */
    public Optional<String> code() {
        return switch (outcome) {
            case FULL_STOP -> Optional.of("NOTES_BAN");
            case UNCLEAR -> Optional.of("NOTES_UNCLEAR");
            case SOFT, SILENT -> Optional.empty();
        };
    }

    /** Whether a soft upgrade is ruled out. */
    public boolean forbidsSoft() {
        return outcome == Outcome.FULL_STOP || outcome == Outcome.UNCLEAR;
    }

    /** The finding that decided, or the best evidence there is. */
    public Optional<Finding> evidence() {
        return reasons.stream().flatMap(r -> r.finding().stream()).findFirst();
    }
}

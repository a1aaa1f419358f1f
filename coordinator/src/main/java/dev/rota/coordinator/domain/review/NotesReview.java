package dev.rota.coordinator.domain.review;

import dev.rota.contract.text.Labelled;
import dev.rota.contract.version.Version;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An operator's verdict on the release notes of one hop.
 *
 * @param digest of the notes and passages that were shown
 * @param reason not empty unless the verdict is {@code ACCEPT}
 * @param admin the reviewer may override a definite ban
 * @param facts the facts that filtered the list shown; the review counts only for clusters with these facts
 */
public record NotesReview(
        String product,
        Version from,
        Version to,
        String digest,
        Verdict verdict,
        String reason,
        String by,
        boolean admin,
        Instant at,
        ReviewFacts facts) {

    /** What the reviewer concluded. */
    public enum Verdict implements Labelled {
        /** The passages change nothing about Rota's reading. */
        ACCEPT,
        /** Nothing in the notes forbids a soft upgrade. */
        SOFT,
        /** The notes forbid a soft upgrade. */
        FULL_STOP;

        public static Optional<Verdict> of(String label) {
            return Labelled.find(values(), label);
        }
    }

    /** Identifies the hop and the facts. */
    public String key() {
        return product + "/" + from.text() + "/" + to.text()
                + facts.pairs().stream().map(pair -> "/" + pair).collect(Collectors.joining());
    }
}

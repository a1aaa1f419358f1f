package dev.rota.coordinator.domain.review;

import dev.rota.contract.Version;
import java.time.Instant;
import java.util.Arrays;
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
    public enum Verdict {
        /** The passages change nothing about Rota's reading. */
        ACCEPT("accept"),
        /** Nothing in the notes forbids a soft upgrade. */
        SOFT("soft"),
        /** The notes forbid a soft upgrade. */
        FULL_STOP("full-stop");

        private final String label;

        Verdict(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        public static Optional<Verdict> of(String label) {
            return Arrays.stream(values()).filter(v -> v.label.equals(label)).findFirst();
        }
    }

    /** Identifies the hop and the facts. */
    public String key() {
        return product + "/" + from.text() + "/" + to.text()
                + facts.pairs().stream().map(pair -> "/" + pair).collect(Collectors.joining());
    }
}

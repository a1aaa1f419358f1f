package dev.rota.coordinator.domain.plan;

import dev.rota.contract.text.Labelled;
import java.time.Duration;
import java.util.Optional;

/**
 * The retries and final action for a failed step.
 *
 * @param retries the number of automatic retries after a possibly transient failure, 0 to {@value #MAX_RETRIES}
 * @param backoff the pause before the first retry; it doubles for each further retry, up to {@link #MAX_PAUSE}
 * @param then the action when the retries are exhausted or would not help
 */
public record FailurePolicy(int retries, Duration backoff, Then then) {
    /** More retries would only delay the operator's intervention. */
    public static final int MAX_RETRIES = 20;
    /** The longest pause between two attempts. */
    public static final Duration MAX_PAUSE = Duration.ofMinutes(10);
    /** The default pause before the first retry. */
    public static final Duration DEFAULT_BACKOFF = Duration.ofSeconds(10);
    /** No retries; a failure holds the rollout. */
    public static final FailurePolicy DEFAULT = new FailurePolicy(0, DEFAULT_BACKOFF, Then.HOLD);

    /** The default for reloads and reconfigurations, whose rollback loses nothing and so needs no operator decision. */
    public static final FailurePolicy OF_RELOADS = DEFAULT.then(Then.ROLLBACK_NODE);

    public FailurePolicy {
        if (retries < 0 || retries > MAX_RETRIES) {
            throw new IllegalArgumentException("expected 0 to " + MAX_RETRIES + " retries, found " + retries);
        }
        if (backoff.isNegative() || backoff.isZero() || backoff.compareTo(MAX_PAUSE) > 0) {
            throw new IllegalArgumentException(
                    "expected a positive pause of at most " + MAX_PAUSE + " before a retry, found " + backoff);
        }
    }

    public FailurePolicy then(Then other) {
        return new FailurePolicy(retries, backoff, other);
    }

    /** The action after a step's final failure. */
    public enum Then implements Labelled {
        /** An operator decides. */
        HOLD,
        /** The node rolls back to its previous release, and the rollout ends. */
        ROLLBACK_NODE,
        /** Like {@link #ROLLBACK_NODE}, and all nodes upgraded earlier are then to be rolled back too. */
        ROLLBACK_ALL,
        /** Like {@link #ROLLBACK_NODE} if that loses nothing, otherwise like {@link #HOLD}. It is only a default, of Compose applications. */
        ROLLBACK_LOSSLESS;

        /** Whether an operator can ask for it. */
        public boolean isOption() {
            return this != ROLLBACK_LOSSLESS;
        }

        public static Optional<Then> of(String label) {
            return Labelled.find(values(), label);
        }
    }
}

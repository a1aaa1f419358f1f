package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

public record FailurePolicy(int retries, Duration backoff, Then then) {
    public static final Duration MAX_PAUSE = Duration.ofMinutes(10);
    public static final Duration DEFAULT_BACKOFF = Duration.ofSeconds(10);
    public static final FailurePolicy DEFAULT = new FailurePolicy(0, DEFAULT_BACKOFF, Then.HOLD);

    public enum Then {
        HOLD("hold"),
        ROLLBACK_NODE("rollback-node"),
        ROLLBACK_ALL("rollback-all");

        private final String label;

        Then(String label) {
            this.label = label;
        }

        public static Optional<Then> of(String label) {
            return Arrays.stream(values()).filter(t -> t.label.equals(label)).findFirst();
        }
    }
}

package dev.rota.coordinator.legacy.domain;

import java.time.Instant;
import java.util.Optional;

public record Admission(Optional<Instant> until, String code, String sentence, Optional<Instant> next) {
    public static final String OUTSIDE_WINDOW = "OUTSIDE_WINDOW";
    public static final String TOO_SHORT = "TOO_SHORT";
    public static final String FROZEN = "FROZEN";
    public static final String ALL_HELD = "ALL_HELD";
    public static final String NO_WINDOW = "NO_WINDOW";

    public static final String STALE_PLAN = "STALE_PLAN";
    public static final String WINDOW_CLOSED = "WINDOW_CLOSED";

    public static final Admission FREE = new Admission(Optional.empty(), "", "", Optional.empty());

    public static Admission until(Instant end, Optional<Instant> next) {
        return new Admission(Optional.of(end), "", "", next);
    }

    public static Admission closed(String code, String sentence, Optional<Instant> next) {
        return new Admission(Optional.empty(), code, sentence, next);
    }

    public boolean open(Instant t) {
        return code.isEmpty() && until.filter(end -> !t.isBefore(end)).isEmpty();
    }
}

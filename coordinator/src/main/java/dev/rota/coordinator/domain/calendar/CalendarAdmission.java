package dev.rota.coordinator.domain.calendar;

import java.time.Instant;
import java.util.Optional;

/**
 * The leader's calendar decision for a rollout: whether new turns may start, and until when.
 *
 * @param until the first instant at which none may begin any more; empty: no end is known
 * @param code why none may begin now; empty: they may
 * @param sentence the reason as text for an operator
 * @param next the beginning of the next opening; empty: not known
 */
public record CalendarAdmission(Optional<Instant> until, String code, String sentence, Optional<Instant> next) {
    /** No window that is about the plan is open. */
    public static final String OUTSIDE_WINDOW = "OUTSIDE_WINDOW";
    /** One is open, but what comes next does not fit into what is left of it. */
    public static final String TOO_SHORT = "TOO_SHORT";
    /** A freeze is in force. */
    public static final String FROZEN = "FROZEN";
    /** Everything is stopped. */
    public static final String ALL_HELD = "ALL_HELD";
    /** The window is no more, or its rule is broken. */
    public static final String NO_WINDOW = "NO_WINDOW";
    /** Nobody knows what time it is. */
    public static final String CLOCK_SKEW = "CLOCK_SKEW";
    /** A requirement of the plan is not met, and no node has been changed. */
    public static final String STALE_PLAN = "STALE_PLAN";

    /** A requirement of the plan cannot be evaluated until the agents answer. */
    public static final String NOT_CHECKED = "NOT_CHECKED";
    /** The end that was known has come, and the leader has not read the calendar since. */
    public static final String WINDOW_CLOSED = "WINDOW_CLOSED";

    /** Nothing stands in the way. */
    public static final CalendarAdmission FREE = new CalendarAdmission(Optional.empty(), "", "", Optional.empty());

    /** New turns may begin until then. */
    public static CalendarAdmission until(Instant end, Optional<Instant> next) {
        return new CalendarAdmission(Optional.of(end), "", "", next);
    }

    /** No new turn may begin. */
    public static CalendarAdmission closed(String code, String sentence, Optional<Instant> next) {
        return new CalendarAdmission(Optional.empty(), code, sentence, next);
    }

    /** Whether the cause is one of the plan's other requirements, not the calendar. */
    public boolean awaitsRequirement() {
        return code.equals(STALE_PLAN) || code.equals(NOT_CHECKED);
    }

    /** Whether a turn may begin then. */
    public boolean open(Instant t) {
        return code.isEmpty() && until.filter(end -> !t.isBefore(end)).isEmpty();
    }
}

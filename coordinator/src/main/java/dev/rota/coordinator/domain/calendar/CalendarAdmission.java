package dev.rota.coordinator.domain.calendar;

import java.time.Instant;
import java.util.Optional;

/**
 * The leader's calendar decision for a rollout: whether new turns may start, and until when.
 *
 * @param until the instant from which no turn may start; empty if no end is known
 * @param code why no turn may start now; empty if turns may start
 * @param sentence the reason as text for an operator
 * @param next the start of the next opening, if known
 */
public record CalendarAdmission(Optional<Instant> until, String code, String sentence, Optional<Instant> next) {
    /** No window that covers the plan is open. */
    public static final String OUTSIDE_WINDOW = "OUTSIDE_WINDOW";
    /** A window is open, but the next segment does not fit into the remaining time. */
    public static final String TOO_SHORT = "TOO_SHORT";
    /** A freeze is in force. */
    public static final String FROZEN = "FROZEN";
    /** The global pause is in force. */
    public static final String ALL_HELD = "ALL_HELD";
    /** The window no longer exists, or its rule is invalid. */
    public static final String NO_WINDOW = "NO_WINDOW";
    /** The leader's clock is unreliable. */
    public static final String CLOCK_SKEW = "CLOCK_SKEW";
    /** A requirement of the plan is not met, and no node has been changed. */
    public static final String STALE_PLAN = "STALE_PLAN";

    /** A requirement of the plan cannot be evaluated until the agents answer. */
    public static final String NOT_CHECKED = "NOT_CHECKED";
    /** The last known end has passed, and the leader has not evaluated the calendar since. */
    public static final String WINDOW_CLOSED = "WINDOW_CLOSED";

    /** Another rollout or a script's command is in progress on the cluster. */
    public static final String BUSY = "CLUSTER_BUSY";

    /** Admits turns without a time limit. */
    public static final CalendarAdmission FREE = new CalendarAdmission(Optional.empty(), "", "", Optional.empty());

    /** Admits new turns until {@code end}. */
    public static CalendarAdmission until(Instant end, Optional<Instant> next) {
        return new CalendarAdmission(Optional.of(end), "", "", next);
    }

    /** Admits no new turn. */
    public static CalendarAdmission closed(String code, String sentence, Optional<Instant> next) {
        return new CalendarAdmission(Optional.empty(), code, sentence, next);
    }

    /** Whether the cause is one of the plan's other requirements, not the calendar. */
    public boolean awaitsRequirement() {
        return code.equals(STALE_PLAN) || code.equals(NOT_CHECKED);
    }

    /** Whether a turn may start at {@code t}. */
    public boolean open(Instant t) {
        return code.isEmpty() && until.filter(end -> !t.isBefore(end)).isEmpty();
    }
}

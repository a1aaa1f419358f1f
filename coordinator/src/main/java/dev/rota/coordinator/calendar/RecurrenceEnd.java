package dev.rota.coordinator.calendar;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The UNTIL limit of a recurrence rule.
 *
 * @param at the limit, inclusive
 * @param utc whether {@code at} is in UTC rather than local time
 */
record RecurrenceEnd(LocalDateTime at, boolean utc) {
    private static final RecurrenceEnd NONE = new RecurrenceEnd(LocalDateTime.MAX, false);
    private static final int DATE = 8;
    private static final int TIME = 15;
    /** Bounds the difference between a local time and UTC, including the shift where a zone has skipped a day. */
    private static final int DAYS_APART = 3;

    /** Parses {@code 20271231} (the whole day), {@code 20271231T235959} or {@code 20271231T235959Z}. Null means no limit. */
    static RecurrenceEnd read(RecurrenceParts rule, @Nullable String until) throws InvalidWindowException {
        if (until == null) {
            return NONE;
        }
        boolean utc = until.endsWith("Z");
        String t = utc ? until.substring(0, until.length() - 1) : until;
        boolean day = t.length() == DATE && !utc;
        if (!day && !(t.length() == TIME && t.charAt(DATE) == 'T')) {
            throw rule.unreadable(
                    "expected UNTIL in the form 20271231, 20271231T235959 or 20271231T235959Z, found " + until);
        }
        return new RecurrenceEnd(time(t, day).orElseThrow(() -> rule.unreadable(until + " is not a valid time")), utc);
    }

    private static Optional<LocalDateTime> time(String t, boolean day) {
        try {
            LocalDate date = LocalDate.parse(t.substring(0, 4) + "-" + t.substring(4, 6) + "-" + t.substring(6, DATE));
            return Optional.of(date.atTime(
                    day
                            ? LocalTime.MAX
                            : LocalTime.parse(t.substring(9, 11) + ":" + t.substring(11, 13) + ":" + t.substring(13))));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    boolean admits(LocalDateTime start, ZoneId zone) {
        return utc ? !start.atZone(zone).toInstant().isAfter(at.toInstant(ZoneOffset.UTC)) : !start.isAfter(at);
    }

    /** Whether this start and all later ones are certainly past the limit. */
    boolean over(LocalDateTime start) {
        return start.minusDays(DAYS_APART).isAfter(at);
    }
}

package dev.rota.coordinator.domain.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;

/**
 * A maintenance window, optionally recurring. Its instants depend on time zone rules, so only the leader computes them
 * and commits the result.
 *
 * @param zone by its IANA name
 * @param start the start of the first opening, in the zone's local time
 * @param rule an RFC 5545 RRULE without the property name; empty if the window does not recur
 * @param dates further starts, in local time
 * @param except excluded starts, in local time
 * @param duration the length of an opening, as elapsed time
 * @param wholeDays whether {@code duration} counts calendar days instead, so that an opening ends at local midnight
 * @param origin where it was imported from
 */
public record Window(
        String name,
        String zone,
        LocalDateTime start,
        String rule,
        List<LocalDateTime> dates,
        List<LocalDateTime> except,
        Duration duration,
        boolean wholeDays,
        Scope scope,
        String by,
        Instant at,
        ImportOrigin origin) {
    public Window {
        dates = List.copyOf(dates);
        except = List.copyOf(except);
    }

    /** Creates a window that was not imported. */
    public Window(
            String name,
            String zone,
            LocalDateTime start,
            String rule,
            List<LocalDateTime> dates,
            List<LocalDateTime> except,
            Duration duration,
            Scope scope,
            String by,
            Instant at) {
        this(name, zone, start, rule, dates, except, duration, false, scope, by, at, ImportOrigin.NONE);
    }

    /** Returns a copy with another author and creation time. */
    public Window added(String who, Instant when) {
        return new Window(name, zone, start, rule, dates, except, duration, wholeDays, scope, who, when, origin);
    }

    /** Returns a copy with the additional and excluded starts replaced. */
    public Window withStarts(List<LocalDateTime> added, List<LocalDateTime> excluded) {
        return new Window(name, zone, start, rule, added, excluded, duration, wholeDays, scope, by, at, origin);
    }
}

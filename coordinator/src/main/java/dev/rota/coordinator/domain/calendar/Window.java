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
 * @param start of the first stretch, in the zone's local time
 * @param rule an RFC 5545 RRULE without its name; empty: it does not recur
 * @param dates further starts, in local time
 * @param except starts that do not count, in local time
 * @param duration of a stretch, as time that passes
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
    /** Copies the lists. */
    public Window {
        dates = List.copyOf(dates);
        except = List.copyOf(except);
    }

    /** One that is added by hand. */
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

    /** The same, added by somebody else at another time. */
    public Window added(String who, Instant when) {
        return new Window(name, zone, start, rule, dates, except, duration, wholeDays, scope, who, when, origin);
    }

    /** The same with other additional and excluded starts. */
    public Window withStarts(List<LocalDateTime> added, List<LocalDateTime> excluded) {
        return new Window(name, zone, start, rule, added, excluded, duration, wholeDays, scope, by, at, origin);
    }
}

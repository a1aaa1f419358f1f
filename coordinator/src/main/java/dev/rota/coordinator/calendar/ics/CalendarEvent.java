package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * An iCalendar event, expressed with the fields of a window.
 *
 * @param line where it begins
 * @param title may be empty
 * @param instance the local start of the occurrence that it replaces in the series with the same {@code uid}; empty if none
 * @param zone an IANA name
 * @param start in local time, like {@code dates} and {@code except}
 * @param rule an RRULE without its name; empty if there is none
 * @param duration elapsed time, counting a whole day as 24 hours
 * @param days the number of whole days; 0 unless it runs from midnight to midnight
 */
public record CalendarEvent(
        int line,
        String uid,
        String title,
        String instance,
        String zone,
        LocalDateTime start,
        String rule,
        List<LocalDateTime> dates,
        List<LocalDateTime> except,
        Duration duration,
        int days) {
    public CalendarEvent {
        dates = List.copyOf(dates);
        except = List.copyOf(except);
    }

    /** Whether it may take place more than once. */
    public boolean recurs() {
        return !rule.isEmpty() || !dates.isEmpty();
    }

    /** A window that opens for one minute at each start, so that adjacent occurrences are not merged. */
    Window starts() {
        return new Window("", zone, start, rule, dates, except, Duration.ofMinutes(1), Scope.ALL, "", Instant.EPOCH);
    }

    /** The end of the occurrence that begins at {@code from}. */
    Instant end(Instant from) {
        return Openings.end(from.atZone(ZoneId.of(zone)), duration, days > 0);
    }
}

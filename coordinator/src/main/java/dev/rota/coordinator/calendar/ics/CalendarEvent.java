package dev.rota.coordinator.calendar.ics;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

/**
 * An iCalendar event, expressed with the fields of a window.
 *
 * @param line where it begins
 * @param title may be empty
 * @param instance which start of the event with the same {@code uid} it takes the place of, in its own local time; empty: none
 * @param cancelled it does not take place
 * @param zone by its IANA name
 * @param start in local time, as {@code dates} and {@code except}
 * @param rule an RRULE without its name; empty: it does not recur
 * @param duration as time that passes
 * @param days whole days it lasts, by the clocks of the zone; 0: it does not begin and end at midnight
 */
public record CalendarEvent(
        int line,
        String uid,
        String title,
        String instance,
        boolean cancelled,
        String zone,
        LocalDateTime start,
        String rule,
        List<LocalDateTime> dates,
        List<LocalDateTime> except,
        Duration duration,
        int days) {
    /** Copies the lists. */
    public CalendarEvent {
        dates = List.copyOf(dates);
        except = List.copyOf(except);
    }

    /** Whether it may take place more than once. */
    public boolean recurs() {
        return !rule.isEmpty() || !dates.isEmpty();
    }

    /** The same without one of its starts. */
    CalendarEvent without(LocalDateTime other) {
        List<LocalDateTime> all = new ArrayList<>(except);
        all.add(other);
        return new CalendarEvent(line, uid, title, instance, cancelled, zone, start, rule, dates, all, duration, days);
    }
}

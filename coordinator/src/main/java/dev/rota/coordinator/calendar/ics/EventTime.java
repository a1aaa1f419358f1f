package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Locale;
import net.fortuna.ical4j.model.TemporalAmountAdapter;

/**
 * A date or time value in a calendar file.
 *
 * @param day whether it is a date, in which case {@code local} is its midnight
 */
record EventTime(LocalDateTime local, EventZone zone, boolean day) {
    /** Strict, so that 30 February is an error instead of the month's last day. */
    static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    /** Reads {@code 20270328} or {@code 20270328T023000} in the given zone, or {@code 20270328T013000Z}. */
    static EventTime read(Property property, EventZone zone) throws InvalidEventException {
        String value = property.value();
        if (!value.matches("\\d{8}(T\\d{6}Z?)?")) {
            throw property.invalid();
        }
        boolean day = !value.contains("T");
        try {
            LocalDateTime local = LocalDateTime.parse(day ? value + "T000000" : value.replace("Z", ""), FORMAT);
            return new EventTime(local, value.endsWith("Z") ? EventZone.UTC : zone, day);
        } catch (DateTimeException e) {
            throw property.invalid().causedBy(e);
        }
    }

    /** Reads a DURATION, which may be zero or negative. */
    static Duration duration(Property property) throws InvalidEventException {
        if (!property.value().matches("[+-]?P(\\d{1,4}[WD]){0,2}(T(\\d{1,8}[HMS]){0,3})?")) {
            throw property.invalid();
        }
        try {
            // ical4j does not accept weeks together with a time, or a T without one.
            String[] parts = property.value().split("T", -1);
            Duration time = parts.length > 1 && !parts[1].isEmpty() ? amount("PT" + parts[1]) : Duration.ZERO;
            Duration days = parts[0].endsWith("P") ? Duration.ZERO : amount(parts[0]);
            return parts[0].startsWith("-") ? days.minus(time) : days.plus(time);
        } catch (DateTimeException e) {
            throw property.invalid().causedBy(e);
        }
    }

    private static Duration amount(String text) {
        return TemporalAmountAdapter.parse(text, false).toDuration();
    }

    /** The same moment as a local time of another zone. */
    LocalDateTime in(EventZone other) {
        return zone.equals(other) ? local : other.local(instant());
    }

    /** The same moment in another zone; unchanged if it is the second occurrence of a repeated time there. */
    EventTime to(EventZone other) {
        EventTime converted = new EventTime(in(other), other, day);
        return converted.instant().equals(instant()) ? converted : this;
    }

    Instant instant() {
        return zone.instant(local);
    }

    boolean midnight() {
        return local.toLocalTime().equals(LocalTime.MIDNIGHT);
    }
}

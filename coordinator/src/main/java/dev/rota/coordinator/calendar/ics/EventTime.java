package dev.rota.coordinator.calendar.ics;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Optional;

/**
 * A date or time value in an iCalendar file.
 *
 * @param zone the IANA zone name; empty if unspecified
 * @param day it is a day, and {@code local} its beginning
 */
record EventTime(LocalDateTime local, String zone, boolean day) {
    static final String UTC = "Etc/UTC";
    private static final DateTimeFormatter LOCAL =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    private static final int DAY_LENGTH = 8;

    /** {@code 20270328}, {@code 20270328T023000}, {@code 20270328T013000Z}. */
    static EventTime read(ContentLine line, String value, String zone) throws InvalidEventException {
        boolean day = value.length() == DAY_LENGTH;
        boolean utc = value.endsWith("Z");
        return local(day ? value + "T000000" : utc ? value.substring(0, value.length() - 1) : value)
                .map(local -> new EventTime(local, utc ? UTC : zone, day))
                .orElseThrow(() -> new InvalidEventException(
                        line.number(), "has a " + line.name() + " that is no time: '" + value + "'"));
    }

    private static Optional<LocalDateTime> local(String text) {
        try {
            return Optional.of(LocalDateTime.parse(text, LOCAL));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** What the clocks of a zone show then; those of its own where it does not say which. */
    LocalDateTime in(String other) {
        return zone.isEmpty() || zone.equals(other)
                ? local
                : local.atZone(ZoneId.of(zone))
                        .withZoneSameInstant(ZoneId.of(other))
                        .toLocalDateTime();
    }

    /** The same by the clocks of another zone; as it is where those show that time twice, and it is the second. */
    EventTime to(String other) {
        EventTime there = new EventTime(in(other), other, day);
        return zone.isEmpty() || there.instant().equals(instant()) ? there : this;
    }

    /** Where it says whose clocks show it. */
    Instant instant() {
        return local.atZone(ZoneId.of(zone)).toInstant();
    }
}

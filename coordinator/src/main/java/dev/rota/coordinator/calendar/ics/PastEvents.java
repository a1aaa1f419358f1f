package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.Duration;
import java.time.Instant;

/** Recognizes what is over before it is validated, so that a calendar's history cannot prevent its import. */
record PastEvents(FileZones zones, Instant now) {
    /** A time in an unknown zone is over once it is over everywhere. */
    private static final EventZone WESTERNMOST = EventZone.named("Etc/GMT+12");
    /** A clock change can make an occurrence this much longer than its nominal duration. */
    static final Duration CLOCK_CHANGE = Duration.ofHours(2);

    /** Whether every occurrence has certainly ended. If that cannot be determined, validation reports the reason. */
    boolean isOver(Component event) {
        try {
            EventTime start = time(event.require(event.find("DTSTART").isPresent() ? "DTSTART" : "DTEND"));
            Duration length = maxLength(event, start);
            for (Property rule : event.all("RRULE")) {
                if (!rule.value().isEmpty()
                        && event.find("RECURRENCE-ID").isEmpty()
                        && new EventRule(rule)
                                .end(start, now)
                                .filter(last -> ended(last, length))
                                .isEmpty()) {
                    return false;
                }
            }
            for (Property date : event.items("RDATE")) {
                if (!isOver(date, length)) {
                    return false;
                }
            }
            return !start.instant().plus(length).isAfter(now);
        } catch (InvalidEventException e) {
            return false;
        }
    }

    /** Whether the occurrence that an RDATE, EXDATE or RECURRENCE-ID names has certainly ended. */
    boolean isOver(Property occurrence, Duration length) throws InvalidEventException {
        String[] period = occurrence.value().split("/", 2);
        Property first = occurrence.withValue(period[0]);
        if (period.length == 1) {
            return ended(latest(first), length);
        }
        Property second = occurrence.withValue(period[1]);
        return period[1].contains("P")
                ? ended(latest(first), EventTime.duration(second))
                : ended(latest(second), Duration.ZERO);
    }

    private boolean ended(Instant start, Duration length) {
        return start.plus(length).plus(CLOCK_CHANGE).isBefore(now);
    }

    /** The latest moment that a value can mean. Midnight may stand for any time of that day. */
    private Instant latest(Property property) throws InvalidEventException {
        EventTime time = property.parameter("TZID").isEmpty() ? EventTime.read(property, WESTERNMOST) : time(property);
        return time.instant().plus(Duration.ofDays(time.midnight() ? 1 : 0));
    }

    /** An event with an unreadable end is assumed to be as long as anything that could be imported. */
    private Duration maxLength(Component event, EventTime start) {
        try {
            return length(event, start);
        } catch (InvalidEventException e) {
            return FreezeImport.LONGEST;
        }
    }

    private Duration length(Component event, EventTime start) throws InvalidEventException {
        Duration length = Duration.ZERO;
        if (!event.value("DTEND").isEmpty()) {
            Property end = event.require("DTEND");
            EventTime time = end.parameter("TZID").isEmpty() ? EventTime.read(end, start.zone()) : time(end);
            length = Duration.between(start.instant(), time.instant());
        } else if (!event.value("DURATION").isEmpty()) {
            length = EventTime.duration(event.require("DURATION"));
        }
        if (start.day()) {
            return (length.toDays() < 1 ? Duration.ofDays(1) : length).plus(CLOCK_CHANGE);
        }
        return length.isNegative() ? Duration.ZERO : length;
    }

    private EventTime time(Property property) throws InvalidEventException {
        try {
            return zones.time(property);
        } catch (InvalidEventException e) {
            // Of a malformed time, the date is enough.
            String date = property.value().replace("-", "").replaceFirst("^(\\d{8}).+", "$1T235959");
            return EventTime.read(property.withValue(date), WESTERNMOST);
        }
    }
}

package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates an event that is not over and converts it to the fields of a window. */
record EventReader(FileZones zones, PastEvents past) {
    private static final int MAX_DATES = 500;

    /** {@code replaced} holds the RECURRENCE-IDs of the events that move or cancel single occurrences of this one. */
    CalendarEvent read(Component event, String title, List<Property> replaced) throws InvalidEventException {
        requireSupported(event, replaced);
        // Some exporters copy the series' rule into an event that replaces one occurrence.
        boolean single = event.find("RECURRENCE-ID").isPresent();
        Optional<EventRule> rule =
                event.find("RRULE").filter(p -> !single && !p.value().isEmpty()).map(EventRule::new);
        List<Property> dates = single ? List.of() : event.items("RDATE");
        boolean recurs = rule.isPresent() || !dates.isEmpty();
        EventTime written = zones.time(event.require("DTSTART"));
        // A series must stay in UTC, or it would follow the local clock changes.
        EventTime start = written.zone().equals(EventZone.UTC) && !recurs && !written.day()
                ? zones.defaultZone().map(written::to).orElse(written)
                : written;
        int days = days(event, start);
        Duration length = days > 0 ? Duration.ofDays(days) : duration(event, start, recurs);
        List<Property> excluded = single
                ? List.of()
                : Stream.concat(event.items("EXDATE").stream(), replaced.stream())
                        .toList();
        boolean custom = start.zone().id().isEmpty();
        String text = "";
        if (rule.isPresent()) {
            text = custom ? rule.get().localText(start.zone()) : rule.get().text();
        }
        CalendarEvent result = new CalendarEvent(
                event.line(),
                event.value("UID"),
                title,
                single
                        ? zones.time(event.require("RECURRENCE-ID"), start.zone())
                                .in(start.zone())
                                .toString()
                        : "",
                custom ? EventZone.UTC.id() : start.zone().id(),
                start.local(),
                text,
                starts(dates, start, length),
                starts(excluded, start, length),
                length,
                days);
        return custom ? listedInUtc(result, start.zone()) : result;
    }

    private static void requireSupported(Component event, List<Property> replaced) throws InvalidEventException {
        for (Property p :
                Stream.concat(event.properties().stream(), replaced.stream()).toList()) {
            if (p.name().equals(SourceLine.MALFORMED)) {
                throw new InvalidEventException(p.line(), "has a line that is not NAME:VALUE: " + p.quoted());
            } else if (p.name().equals("EXRULE")) {
                throw new InvalidEventException(p.line(), "has an EXRULE, which is obsolete; exclude days with EXDATE");
            } else if (!p.parameter("RANGE").isEmpty()) {
                throw new InvalidEventException(p.line(), "changes all following occurrences; make them a new series");
            }
        }
        if (event.value("UID").isEmpty()) {
            throw new InvalidEventException(event.line(), "has no UID to identify it in later imports");
        }
        List<Property> rules = event.all("RRULE");
        if (rules.stream().map(Property::value).distinct().count() > 1) {
            throw new InvalidEventException(rules.get(1).line(), "has two RRULEs; make it two events");
        }
    }

    /** The local starts that these values name, without those that are over. */
    private List<LocalDateTime> starts(List<Property> values, EventTime start, Duration length)
            throws InvalidEventException {
        List<LocalDateTime> starts = new ArrayList<>();
        for (Property value : values) {
            if (past.isOver(value, length)) {
                continue;
            } else if (value.parameter("VALUE").equalsIgnoreCase("PERIOD")) {
                throw new InvalidEventException(
                        value.line(), "has occurrences with their own length; make them separate events");
            } else if (starts.size() == MAX_DATES) {
                throw new InvalidEventException(
                        value.line(), "has more than " + MAX_DATES + " future dates in " + value.name());
            }
            EventTime time = zones.time(value, start.zone());
            // Exchange names an occurrence of an all-day series by midnight in the organizer's zone.
            boolean date = time.day() || (start.day() && time.midnight());
            starts.add(date ? time.local().with(start.local().toLocalTime()) : time.in(start.zone()));
        }
        return starts;
    }

    /** The number of whole days; 0 unless the event runs from midnight to midnight. A date is at least one day. */
    private int days(Component event, EventTime start) throws InvalidEventException {
        Optional<Property> property = event.find("DTEND");
        if (property.isEmpty()) {
            if (start.day() && event.find("DURATION").isPresent()) {
                return Math.max(1, (int) length(event.require("DURATION")).toDays());
            }
            return start.day() ? 1 : 0;
        }
        LocalDateTime end = zones.time(property.get(), start.zone()).in(start.zone());
        int days = (int) ChronoUnit.DAYS.between(start.local(), end);
        if (days < 0) {
            throw new InvalidEventException(property.get().line(), "ends before it starts");
        } else if (start.day()) {
            return Math.max(1, days);
        }
        return start.midnight() && start.local().plusDays(days).equals(end) ? days : 0;
    }

    /** A series uses the difference of the local times, because its first occurrence may span a clock change. */
    private Duration duration(Component event, EventTime start, boolean recurs) throws InvalidEventException {
        Optional<Property> property = event.find("DTEND");
        if (property.isEmpty()) {
            return length(event.find("DURATION")
                    .orElseThrow(() -> new InvalidEventException(event.line(), "has neither DTEND nor DURATION")));
        }
        EventTime end = zones.time(property.get(), start.zone());
        Duration length = recurs && end.zone().equals(start.zone())
                ? Duration.between(start.local(), end.local())
                : Duration.between(start.instant(), end.instant());
        if (length.isNegative() || length.isZero()) {
            throw new InvalidEventException(property.get().line(), "does not end after it starts");
        }
        return length;
    }

    private static Duration length(Property property) throws InvalidEventException {
        Duration length = EventTime.duration(property);
        if (length.isNegative() || property.value().endsWith("P")) {
            throw property.invalid();
        }
        return length;
    }

    /** A window can only name an IANA zone, so an event in any other zone becomes a list of its next starts in UTC. */
    private CalendarEvent listedInUtc(CalendarEvent local, EventZone zone) throws InvalidEventException {
        Instant horizon = past.now().plus(ZoneDefinition.HORIZON);
        if (zone.instant(local.start()).isAfter(horizon)) {
            throw new InvalidEventException(local.line(), "starts more than 50 years from now in a custom time zone");
        } else if (WindowImport.problem(local.starts(), local, past.now()).isPresent()) {
            return local; // The import reports this problem.
        }
        LocalDateTime from = zone.local(past.now()).minus(local.duration()).minus(PastEvents.CLOCK_CHANGE);
        Iterator<Opening> openings = Openings.after(local.starts(), EventZone.UTC.instant(from));
        List<LocalDateTime> starts = new ArrayList<>();
        while (openings.hasNext() && starts.size() < MAX_DATES) {
            Instant start = zone.instant(EventZone.UTC.local(openings.next().from()));
            if (start.isAfter(horizon)) {
                break;
            }
            starts.add(EventZone.UTC.local(start));
        }
        Instant first = zone.instant(local.start());
        LocalDateTime start = EventZone.UTC.local(first);
        return new CalendarEvent(
                local.line(),
                local.uid(),
                local.title(),
                local.instance(),
                local.zone(),
                start,
                "",
                local.recurs() ? starts : List.of(),
                local.except().contains(local.start()) ? List.of(start) : List.of(),
                local.days() > 0 && !local.recurs()
                        ? Duration.between(first, zone.instant(local.start().plusDays(local.days())))
                        : local.duration(),
                0);
    }
}

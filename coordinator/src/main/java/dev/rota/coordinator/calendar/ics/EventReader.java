package dev.rota.coordinator.calendar.ics;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the events of an iCalendar file.
 *
 * @param zone by its IANA name, for times that name none; may be empty
 * @param zones what the file says about zones, by their names in it
 */
record EventReader(String zone, Map<String, String> zones) {
    private static final int MAX_DATES = 500;
    private static final Pattern LENGTH = Pattern.compile(
            "\\+?P(?:(\\d{1,3})W)?(?:(\\d{1,4})D)?(?:T(?:(\\d{1,5})H)?(?:(\\d{1,6})M)?(?:(\\d{1,8})S)?)?");

    /** What the event is called; empty where it does not say. */
    static String title(List<ContentLine> event) {
        return find(event, "SUMMARY").map(ContentLine::text).orElse("");
    }

    private static Optional<ContentLine> find(List<ContentLine> event, String name) {
        return event.stream().filter(l -> l.name().equals(name)).findFirst();
    }

    /** Reads the lines of an event, the first of which is its beginning. */
    CalendarEvent read(List<ContentLine> event) throws InvalidEventException {
        int line = event.get(0).number();
        for (ContentLine l : event) {
            if (l.name().isEmpty()) {
                throw new InvalidEventException(
                        l.number(), "has a line without a name and a colon: '" + shown(l.value()) + "'");
            } else if (l.name().equals("EXRULE")) {
                throw new InvalidEventException(
                        l.number(), "has an EXRULE, which programs no longer read; leave days out by EXDATE");
            }
        }
        ContentLine uid = find(event, "UID")
                .filter(l -> !l.value().isBlank())
                .orElseThrow(() -> new InvalidEventException(line, "has no UID, by which it would be known again"));
        ContentLine begins =
                find(event, "DTSTART").orElseThrow(() -> new InvalidEventException(line, "has no DTSTART"));
        List<ContentLine> rules =
                event.stream().filter(l -> l.name().equals("RRULE")).toList();
        if (rules.size() > 1) {
            throw new InvalidEventException(rules.get(1).number(), "has two RRULEs; make it two events");
        }
        boolean recurs = !rules.isEmpty() || find(event, "RDATE").isPresent();
        EventTime start = start(begins, recurs);
        int days = start.day() ? days(event, start) : 0;
        return new CalendarEvent(
                line,
                uid.value().strip(),
                title(event),
                instance(event, start),
                find(event, "STATUS")
                        .filter(l -> l.value().equalsIgnoreCase("CANCELLED"))
                        .isPresent(),
                start.zone(),
                start.local(),
                rules.isEmpty() ? "" : rules.get(0).value().strip(),
                starts(event, "RDATE", start),
                starts(event, "EXDATE", start),
                start.day() ? Duration.ofDays(days) : duration(event, start, recurs),
                days);
    }

    private static String shown(String text) {
        return text.length() > 60 ? text.substring(0, 60) + "..." : text;
    }

    /** What happens once may as well be told by the clocks of the calendar; what recurs must stay where it is. */
    private EventTime start(ContentLine begins, boolean recurs) throws InvalidEventException {
        EventTime start = moment(begins, begins.value());
        if (start.zone().isEmpty()) {
            if (zone.isEmpty()) {
                throw new InvalidEventException(
                        begins.number(),
                        "does not say whose clocks it goes by, and neither does the file; name a zone with --zone");
            }
            return start.to(zone);
        }
        return start.zone().equals(EventTime.UTC) && !recurs && !zone.isEmpty() ? start.to(zone) : start;
    }

    private EventTime moment(ContentLine line, String value) throws InvalidEventException {
        String name = line.parameter("TZID");
        if (name.isEmpty()) {
            return EventTime.read(line, value.strip(), "");
        }
        String known = ZoneNames.find(zones.getOrDefault(name, name))
                .or(() -> ZoneNames.find(name))
                .orElseThrow(() -> new InvalidEventException(
                        line.number(),
                        "goes by the clocks of '" + name
                                + "', and nobody can tell where that is; choose a place such as"
                                + " Europe/Berlin in the calendar"));
        return EventTime.read(line, value.strip(), known);
    }

    /** Which start of the event with the same UID it takes the place of. */
    private String instance(List<ContentLine> event, EventTime start) throws InvalidEventException {
        Optional<ContentLine> line = find(event, "RECURRENCE-ID");
        if (line.isEmpty()) {
            return "";
        } else if (!line.get().parameter("RANGE").isEmpty()) {
            throw new InvalidEventException(
                    line.get().number(), "changes all that follow, too; make it an event of its own");
        }
        return moment(line.get(), line.get().value()).in(start.zone()).toString();
    }

    private List<LocalDateTime> starts(List<ContentLine> event, String name, EventTime start)
            throws InvalidEventException {
        List<LocalDateTime> all = new ArrayList<>();
        for (ContentLine line : event) {
            if (!line.name().equals(name)) {
                continue;
            } else if (line.parameter("VALUE").equalsIgnoreCase("PERIOD")) {
                throw new InvalidEventException(
                        line.number(), "has times of another length; make them events of their own");
            }
            for (String value : line.value().split(",", -1)) {
                if (!value.isBlank()) {
                    EventTime m = moment(line, value);
                    LocalDateTime local = m.in(start.zone());
                    all.add(m.day() ? local.toLocalDate().atTime(start.local().toLocalTime()) : local);
                }
            }
            if (all.size() > MAX_DATES) {
                throw new InvalidEventException(line.number(), "has more than " + MAX_DATES + " of " + name);
            }
        }
        return all;
    }

    /** Some programs let a day end when it begins. */
    private int days(List<ContentLine> event, EventTime start) throws InvalidEventException {
        Optional<ContentLine> ends = find(event, "DTEND");
        if (ends.isEmpty()) {
            Optional<ContentLine> length = find(event, "DURATION");
            return length.isEmpty() ? 1 : Math.max(1, (int) length(length.get()).toDays());
        }
        long days = ChronoUnit.DAYS.between(
                start.local(), moment(ends.get(), ends.get().value()).in(start.zone()));
        if (days < 0) {
            throw new InvalidEventException(ends.get().number(), "ends before it begins");
        }
        return (int) Math.max(1, days);
    }

    /** What recurs is as long as the clocks say: its first time may be in the night in which they are changed. */
    private Duration duration(List<ContentLine> event, EventTime start, boolean recurs) throws InvalidEventException {
        Optional<ContentLine> ends = find(event, "DTEND");
        if (ends.isEmpty()) {
            ContentLine length = find(event, "DURATION")
                    .orElseThrow(() -> new InvalidEventException(
                            event.get(0).number(), "has neither DTEND nor DURATION, and so no length"));
            return length(length);
        }
        EventTime end = moment(ends.get(), ends.get().value());
        boolean same = end.zone().isEmpty() || end.zone().equals(start.zone());
        Duration length = recurs && same
                ? Duration.between(start.local(), end.local())
                : Duration.between(start.instant(), (same ? end.to(start.zone()) : end).instant());
        if (length.isNegative() || length.isZero()) {
            throw new InvalidEventException(ends.get().number(), "ends before it begins, or as it does");
        }
        return length;
    }

    private static Duration length(ContentLine line) throws InvalidEventException {
        Matcher parts = LENGTH.matcher(line.value().strip());
        if (!parts.matches() || line.value().strip().endsWith("P")) {
            throw new InvalidEventException(
                    line.number(), "has a DURATION that is none: '" + shown(line.value()) + "'");
        }
        return Duration.ofDays(7 * part(parts, 1) + part(parts, 2))
                .plusHours(part(parts, 3))
                .plusMinutes(part(parts, 4))
                .plusSeconds(part(parts, 5));
    }

    private static long part(Matcher parts, int group) {
        String digits = parts.group(group);
        return digits == null ? 0 : Long.parseLong(digits);
    }
}

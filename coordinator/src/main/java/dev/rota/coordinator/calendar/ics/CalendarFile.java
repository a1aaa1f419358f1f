package dev.rota.coordinator.calendar.ics;

import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parsed events and errors of an iCalendar file.
 *
 * @param events in the order of the file; what is wrong is left out
 */
public record CalendarFile(List<CalendarEvent> events, List<ImportProblem> problems) {
    /** Copies the lists. */
    public CalendarFile {
        events = List.copyOf(events);
        problems = List.copyOf(problems);
    }

    /**
     * Reads a file. What is neither an event nor about time zones is passed over.
     *
     * @param zone by its IANA name, for times that name none; empty: the file's own
     */
    public static CalendarFile read(byte[] file, String zone) {
        return new Reading(zone).of(ContentLine.read(file));
    }

    private static final class Reading {
        private final String zone;
        private final List<ImportProblem> problems = new ArrayList<>();
        private final List<List<ContentLine>> events = new ArrayList<>();
        private final Map<String, String> zones = new TreeMap<>();
        private String own = "";

        Reading(String zone) {
            this.zone = zone;
        }

        CalendarFile of(List<ContentLine> lines) {
            if (lines.isEmpty() || !is(lines.get(0), "BEGIN", "VCALENDAR")) {
                problems.add(
                        new ImportProblem(1, "", "it is no calendar file: it does not begin with BEGIN:VCALENDAR"));
                return new CalendarFile(List.of(), problems);
            }
            sort(lines);
            EventReader reader = new EventReader(zone.isEmpty() ? own : zone, zones);
            Map<String, CalendarEvent> read = new TreeMap<>();
            for (List<ContentLine> event : events) {
                try {
                    CalendarEvent e = reader.read(event);
                    CalendarEvent other = read.putIfAbsent(e.uid() + "\n" + e.instance(), e);
                    if (other != null) {
                        throw new InvalidEventException(e.line(), "has the UID of the event in line " + other.line());
                    }
                } catch (InvalidEventException e) {
                    problems.add(new ImportProblem(e.line(), EventReader.title(event), "it " + e.sentence()));
                }
            }
            return new CalendarFile(replaced(read), problems);
        }

        /** Finds the lines of each event, without those of alarms in it. */
        private void sort(List<ContentLine> lines) {
            Deque<ContentLine> open = new ArrayDeque<>();
            String named = "";
            for (ContentLine line : lines) {
                String in = open.isEmpty() ? "" : open.element().value();
                if (line.name().equals("BEGIN")) {
                    open.push(line);
                    if (is(line, "BEGIN", "VEVENT")) {
                        events.add(new ArrayList<>());
                    }
                } else if (line.name().equals("END")) {
                    if (!in.equalsIgnoreCase(line.value())) {
                        problems.add(new ImportProblem(
                                line.number(), "", "END:" + line.value() + " ends nothing that is open"));
                        return;
                    }
                    open.pop();
                } else if (is(line, "METHOD", "CANCEL")) {
                    problems.add(new ImportProblem(
                            line.number(), "", "it calls events off; remove what was made of them by name"));
                } else if (in.equalsIgnoreCase("VCALENDAR") && line.name().equals("X-WR-TIMEZONE")) {
                    own = ZoneNames.find(line.value()).orElse("");
                } else if (in.equalsIgnoreCase("VTIMEZONE")) {
                    named = line.name().equals("TZID") ? line.value() : named;
                    if (line.name().equals("X-LIC-LOCATION")) {
                        zones.put(named, line.value());
                    }
                }
                if (open.stream().limit(1).anyMatch(l -> is(l, "BEGIN", "VEVENT"))) {
                    events.get(events.size() - 1).add(line);
                }
            }
            if (!open.isEmpty()) {
                ContentLine last = open.element();
                problems.add(new ImportProblem(
                        last.number(), "", "the file ends before END:" + last.value() + "; was it cut off?"));
            }
        }

        private static boolean is(ContentLine line, String name, String value) {
            return line.name().equals(name) && line.value().strip().equalsIgnoreCase(value);
        }

        /** An event that takes the place of one time of another takes it away from that one. */
        private static List<CalendarEvent> replaced(Map<String, CalendarEvent> read) {
            Map<String, CalendarEvent> all = new TreeMap<>(read);
            for (CalendarEvent e : read.values()) {
                CalendarEvent whole = all.get(e.uid() + "\n");
                if (!e.instance().isEmpty() && whole != null) {
                    EventTime place = new EventTime(LocalDateTime.parse(e.instance()), e.zone(), false);
                    all.put(e.uid() + "\n", whole.without(place.in(whole.zone())));
                }
            }
            return all.values().stream()
                    .sorted((a, b) -> Integer.compare(a.line(), b.line()))
                    .toList();
        }
    }
}

package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The events and errors of an iCalendar file.
 *
 * @param events the valid events that may still take place, in file order
 * @param skipped the UID of each event that is over, cancelled or superseded
 */
public record CalendarFile(List<CalendarEvent> events, List<String> skipped, List<ImportProblem> problems) {
    public CalendarFile {
        events = List.copyOf(events);
        skipped = List.copyOf(skipped);
        problems = List.copyOf(problems);
    }

    /**
     * Reads a file. Components other than events and time zones are ignored.
     *
     * @param zone the IANA zone of times that name none; empty for the file's default
     * @param now events that have ended by then are skipped without validation
     */
    public static CalendarFile read(byte[] file, String zone, Instant now) {
        Builder builder = new Builder();
        try {
            for (Component calendar : ComponentCollector.parse(file).children()) {
                builder.addCalendar(calendar, new FileZones(calendar, zone, now), now);
            }
        } catch (InvalidEventException e) {
            return new CalendarFile(List.of(), List.of(), List.of(e.problem("")));
        }
        return builder.build();
    }

    private record SourceEvent(Component component, EventReader reader) {}

    private static final class Builder {
        private final Map<String, List<SourceEvent>> byUid = new TreeMap<>();
        private final List<CalendarEvent> events = new ArrayList<>();
        private final List<String> skipped = new ArrayList<>();
        private final Set<ImportProblem> problems = new LinkedHashSet<>();

        void addCalendar(Component calendar, FileZones zones, Instant now) throws InvalidEventException {
            if (calendar.value("METHOD").equalsIgnoreCase("CANCEL")) {
                throw new InvalidEventException(
                        calendar.require("METHOD").line(), "is a cancellation; remove the windows or freezes by name");
            }
            EventReader reader = new EventReader(zones, new PastEvents(zones, now));
            for (Component event : calendar.descendants("VEVENT")) {
                String uid = event.value("UID");
                byUid.computeIfAbsent(uid.isEmpty() ? "\n" + event.line() : uid, unused -> new ArrayList<>())
                        .add(new SourceEvent(event, reader));
            }
        }

        CalendarFile build() {
            byUid.values().forEach(this::addSeries);
            events.sort(Comparator.comparingInt(CalendarEvent::line));
            return new CalendarFile(
                    events,
                    skipped,
                    problems.stream()
                            .sorted(Comparator.comparingInt(ImportProblem::line))
                            .toList());
        }

        /** Adds the events with one UID: a series and the replacements of its occurrences. */
        private void addSeries(List<SourceEvent> series) {
            List<Component> all = series.stream().map(SourceEvent::component).toList();
            List<Property> replaced =
                    all.stream().flatMap(e -> e.find("RECURRENCE-ID").stream()).toList();
            Map<String, Integer> revisions =
                    all.stream().collect(Collectors.toMap(e -> e.value("RECURRENCE-ID"), Builder::revision, Math::max));
            // Outlook omits the title of a moved occurrence.
            String inherited = all.stream()
                    .filter(e -> e.find("RECURRENCE-ID").isEmpty())
                    .map(e -> e.text("SUMMARY"))
                    .findFirst()
                    .orElse("");
            Map<String, Integer> lines = new TreeMap<>();
            for (SourceEvent source : series) {
                Component event = source.component();
                String id = event.value("RECURRENCE-ID");
                String title = event.find("SUMMARY").map(Property::text).orElse(inherited);
                try {
                    if (revision(event) < revisions.getOrDefault(id, 0)
                            || source.reader().past().isOver(event)) {
                        skipped.add(event.value("UID"));
                    } else if (event.value("STATUS").equalsIgnoreCase("CANCELLED")) {
                        requireUnique(lines, id, event);
                        skipped.add(event.value("UID"));
                    } else {
                        CalendarEvent read = source.reader().read(event, title, id.isEmpty() ? replaced : List.of());
                        requireUnique(lines, read.instance(), event);
                        events.add(read);
                    }
                } catch (InvalidEventException e) {
                    problems.add(e.problem(title));
                }
            }
        }

        private static int revision(Component event) {
            String sequence = event.value("SEQUENCE");
            return sequence.matches("\\d{1,9}") ? Integer.parseInt(sequence) : 0;
        }

        private static void requireUnique(Map<String, Integer> lines, String instance, Component event)
                throws InvalidEventException {
            Integer other = lines.putIfAbsent(instance, event.line());
            if (other != null) {
                throw new InvalidEventException(event.line(), "has the UID of the event in line " + other);
            }
        }
    }
}

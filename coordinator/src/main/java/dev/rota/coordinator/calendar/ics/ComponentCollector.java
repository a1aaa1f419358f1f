package dev.rota.coordinator.calendar.ics;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.fortuna.ical4j.data.CalendarParserImpl;
import net.fortuna.ical4j.data.ContentHandler;
import net.fortuna.ical4j.data.ParserException;
import net.fortuna.ical4j.util.Strings;

/**
 * Collects the output of ical4j's parser with line numbers. It replaces ical4j's {@code CalendarBuilder}, which registers time zones
 * for the whole JVM, can download them, and rejects a file for one invalid value.
 */
final class ComponentCollector implements ContentHandler {
    private static final int MAX_DEPTH = 20;

    private final List<SourceLine> lines;
    private final Deque<Component> open = new ArrayDeque<>();
    private final Map<String, String> parameters = new TreeMap<>();
    private String value = "";
    private int position;

    private ComponentCollector(List<SourceLine> lines) {
        this.lines = lines;
        open.push(new Component(1, "", new ArrayList<>(), new ArrayList<>()));
    }

    /** Returns a root whose children are the file's calendars; there is at least one. */
    static Component parse(byte[] file) throws InvalidEventException {
        List<SourceLine> lines = SourceLine.of(file);
        if (lines.isEmpty() || !lines.get(0).text().equals("BEGIN:VCALENDAR")) {
            boolean zip = file.length > 1 && file[0] == 'P' && file[1] == 'K';
            throw new InvalidEventException(
                    1,
                    zip
                            ? "is a zip archive; unpack it and import the .ics file inside"
                            : "is not a calendar file: it does not start with BEGIN:VCALENDAR");
        }
        ComponentCollector collector = new ComponentCollector(lines);
        String text = lines.stream().map(line -> line.text() + "\n").collect(Collectors.joining());
        try {
            new CalendarParserImpl(false).parse(new StringReader(text), collector);
        } catch (IOException | ParserException e) {
            throw collector.syntaxError().causedBy(e);
        }
        return collector.open.element();
    }

    private InvalidEventException syntaxError() {
        Component current = open.element();
        if (position >= lines.size()) {
            return new InvalidEventException(current.line(), "ends before END:" + current.name() + "; was it cut off?");
        }
        SourceLine line = lines.get(position);
        return new InvalidEventException(
                line.number(),
                String.format("has an unexpected '%.60s'", line.text())
                        + (open.size() > 1 ? " inside the " + current.name() + " of line " + current.line() : ""));
    }

    @Override
    public void startCalendar() {
        startComponent("VCALENDAR");
    }

    @Override
    public void endCalendar() {
        endComponent("VCALENDAR");
    }

    @Override
    public void startComponent(String name) {
        if (open.size() > MAX_DEPTH) {
            throw new IllegalArgumentException("components are nested too deeply");
        }
        Component component = new Component(lines.get(position++).number(), name, new ArrayList<>(), new ArrayList<>());
        open.element().children().add(component);
        open.push(component);
    }

    @Override
    public void endComponent(String name) {
        position++;
        open.pop();
    }

    @Override
    public void startProperty(String name) {
        parameters.clear();
    }

    @Override
    public void parameter(String name, String text) {
        parameters.put(
                name.strip().toUpperCase(Locale.ROOT), Strings.unquote(text).strip());
    }

    @Override
    public void propertyValue(String text) {
        value = text;
    }

    @Override
    public void endProperty(String name) {
        int line = lines.get(position++).number();
        open.element().properties().add(new Component.Property(line, name, Map.copyOf(parameters), value));
    }
}

package dev.rota.coordinator.calendar.ics;

import dev.rota.contract.text.Text;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.fortuna.ical4j.util.Strings;

/** A BEGIN/END block of a calendar file. Values stay text, so an invalid one matters only when it is needed. */
record Component(int line, String name, List<Property> properties, List<Component> children) {
    /** A property and the line on which it starts. Names are in upper case. */
    record Property(int line, String name, Map<String, String> parameters, String value) {
        private static final int MAX_QUOTED = 60;

        /** A parameter's value, or empty text. */
        String parameter(String key) {
            return parameters.getOrDefault(key, "");
        }

        /** The unescaped value on one line. */
        String text() {
            return Strings.unescape(value).replaceAll("\\s+", " ").strip();
        }

        /** One property for each item of a comma-separated value. */
        List<Property> items() {
            return Arrays.stream(value.split(","))
                    .filter(item -> !item.isBlank())
                    .map(item -> withValue(item.strip()))
                    .toList();
        }

        Property withValue(String other) {
            return new Property(line, name, parameters, other);
        }

        String quoted() {
            return "'" + Text.excerpt(value, MAX_QUOTED) + "'";
        }

        InvalidEventException invalid() {
            return new InvalidEventException(line, "has an invalid " + name + ": " + quoted());
        }
    }

    List<Property> all(String property) {
        return properties.stream().filter(p -> p.name().equals(property)).toList();
    }

    /** The items of all occurrences of a list property. */
    List<Property> items(String property) {
        return all(property).stream().flatMap(p -> p.items().stream()).toList();
    }

    Optional<Property> find(String property) {
        return all(property).stream().findFirst();
    }

    Property require(String property) throws InvalidEventException {
        return find(property).orElseThrow(() -> new InvalidEventException(line, "has no " + property));
    }

    /** A property's value as written, or empty text. */
    String value(String property) {
        return find(property).map(Property::value).orElse("");
    }

    /** A property's unescaped value, or empty text. */
    String text(String property) {
        return find(property).map(Property::text).orElse("");
    }

    /** The components of one type at any depth, in file order. */
    List<Component> descendants(String type) {
        return children.stream()
                .flatMap(child -> Stream.concat(
                        Stream.of(child).filter(c -> c.name.equals(type)), child.descendants(type).stream()))
                .toList();
    }
}

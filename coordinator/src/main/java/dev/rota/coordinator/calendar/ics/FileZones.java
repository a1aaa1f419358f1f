package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.fortuna.ical4j.util.Strings;

/**
 * Resolves the TZIDs of one calendar. An IANA region name decides, because exporters abridge its definition. Otherwise the VTIMEZONE
 * decides, and the name only helps to choose among IANA zones with the same offsets.
 */
final class FileZones {
    private final Map<String, Component> definitions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Optional<EventZone>> resolved = new TreeMap<>();
    private final String option;
    private final String calendarZone;
    private final Instant now;

    /** {@code option} is the IANA name that the operator gave, or empty. */
    FileZones(Component calendar, String option, Instant now) {
        calendar.descendants("VTIMEZONE").forEach(zone -> definitions.put(Strings.unquote(zone.text("TZID")), zone));
        this.option = option;
        this.calendarZone = calendar.text("X-WR-TIMEZONE");
        this.now = now;
    }

    /** The zone of values that name none. */
    Optional<EventZone> defaultZone() throws InvalidEventException {
        return option.isEmpty() ? find(calendarZone) : Optional.of(EventZone.named(option));
    }

    /** Reads a value in the zone that it names, otherwise in the default zone. */
    EventTime time(Property property) throws InvalidEventException {
        Optional<EventZone> zone = defaultZone();
        EventTime time = time(property, zone.orElse(EventZone.UTC));
        if (zone.isEmpty()
                && property.parameter("TZID").isEmpty()
                && !property.value().endsWith("Z")) {
            throw new InvalidEventException(
                    property.line(), "has no time zone, and the file has no default; name one with --zone");
        }
        return time;
    }

    /** Reads a value in the zone that it names, otherwise in {@code fallback}. */
    EventTime time(Property property, EventZone fallback) throws InvalidEventException {
        String name = property.parameter("TZID");
        if (name.isEmpty() || property.value().endsWith("Z")) {
            return EventTime.read(property, fallback);
        }
        return EventTime.read(
                property,
                find(name)
                        .orElseThrow(() -> new InvalidEventException(
                                property.line(),
                                "uses the unknown time zone '" + name + "', and the file has no complete VTIMEZONE for"
                                        + " it; choose a zone such as Europe/Berlin in the calendar")));
    }

    private Optional<EventZone> find(String name) throws InvalidEventException {
        if (!name.isEmpty() && !resolved.containsKey(name)) {
            resolved.put(name, resolve(name));
        }
        return resolved.getOrDefault(name, Optional.empty());
    }

    private Optional<EventZone> resolve(String name) throws InvalidEventException {
        Component definition = definitions.get(name);
        if (definition != null) {
            Optional<String> region = ZoneCandidates.iana(definition.text("X-LIC-LOCATION"))
                    .or(() -> ZoneCandidates.iana(name).filter(id -> id.contains("/")));
            if (region.isPresent()) {
                return region.map(EventZone::named);
            }
            Optional<ZoneRules> rules = ZoneDefinition.rules(definition, now);
            if (rules.isPresent()) {
                return Optional.of(equivalent(name, rules.get()));
            }
        }
        return ZoneCandidates.forName(name, now).findFirst().map(EventZone::named);
    }

    private EventZone equivalent(String name, ZoneRules rules) {
        return Stream.of(ZoneCandidates.iana(option).stream(), ZoneCandidates.forName(name, now), ZoneCandidates.all())
                .flatMap(ids -> ids)
                .map(EventZone::named)
                .filter(zone -> ZoneDefinition.agree(zone.rules(), rules, now))
                .findFirst()
                .orElse(new EventZone("", rules));
    }
}

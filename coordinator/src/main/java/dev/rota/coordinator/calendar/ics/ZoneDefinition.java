package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes the offsets that a VTIMEZONE defines. ical4j expands the recurrence rules. Its {@code ZoneRulesBuilder} is not used, because
 * the result depends on the system clock.
 */
final class ZoneDefinition {
    /** How far ahead offsets are computed and compared. */
    static final Duration HORIZON = Duration.ofDays(50 * 366);

    private static final int MAX_ONSETS = 10_000;

    private record Change(ZoneOffset from, ZoneOffset to) {}

    private ZoneDefinition() {}

    /** The rules up to the horizon; empty if the definition is incomplete, such as a summer time that never ends. */
    static Optional<ZoneRules> rules(Component zone, Instant now) throws InvalidEventException {
        SortedMap<Instant, Change> changes = new TreeMap<>();
        for (Component observance : zone.children()) {
            if (Stream.of("DTSTART", "TZOFFSETFROM", "TZOFFSETTO")
                            .anyMatch(p -> observance.value(p).isEmpty())
                    || changes.size() > MAX_ONSETS) {
                return Optional.empty();
            }
            Change change =
                    new Change(offset(observance.require("TZOFFSETFROM")), offset(observance.require("TZOFFSETTO")));
            onsets(observance, change.from(), now.plus(HORIZON)).forEach(onset -> changes.put(onset, change));
        }
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        ZoneOffset first = changes.values().iterator().next().from();
        ZoneOffset current = first;
        List<ZoneOffsetTransition> transitions = new ArrayList<>();
        for (Map.Entry<Instant, Change> entry : changes.entrySet()) {
            Change change = entry.getValue();
            if (!change.to().equals(current)) {
                transitions.add(ZoneOffsetTransition.of(
                        LocalDateTime.ofInstant(entry.getKey(), current), current, change.to()));
                current = change.to();
            } else if (!change.from().equals(current) && zone.children().size() == 1) {
                return Optional.empty();
            }
        }
        return Optional.of(ZoneRules.of(first, first, List.of(), transitions, List.of()));
    }

    /** Whether both have the same offset at every moment from now to the horizon. */
    static boolean agree(ZoneRules a, ZoneRules b, Instant now) {
        Instant end = now.plus(HORIZON);
        return follows(a, b, now, end) && follows(b, a, now, end);
    }

    private static boolean follows(ZoneRules leader, ZoneRules follower, Instant from, Instant end) {
        Instant at = from;
        while (at.isBefore(end)) {
            if (!leader.getOffset(at).equals(follower.getOffset(at))) {
                return false;
            }
            ZoneOffsetTransition next = leader.nextTransition(at);
            at = next == null ? end : next.getInstant();
        }
        return true;
    }

    private static List<Instant> onsets(Component observance, ZoneOffset before, Instant end)
            throws InvalidEventException {
        EventZone fixed = new EventZone("", before.getRules());
        Instant start = EventTime.read(observance.require("DTSTART"), fixed).instant();
        List<Instant> onsets = new ArrayList<>(List.of(start));
        for (Property date : observance.items("RDATE")) {
            onsets.add(EventTime.read(date, fixed).instant());
        }
        Optional<Property> rule = observance.find("RRULE");
        if (rule.isPresent()) {
            EventRule recurrence = new EventRule(rule.get());
            if (!recurrence.text().toUpperCase(Locale.ROOT).contains("FREQ=YEARLY")) {
                throw rule.get().invalid();
            }
            recurrence.expand(fixed.local(start), fixed, end).forEach(local -> onsets.add(fixed.instant(local)));
        }
        // Windows writes midnight as 23:59:59.
        return onsets.stream()
                .map(onset -> onset.plusSeconds(1).truncatedTo(ChronoUnit.MINUTES))
                .toList();
    }

    private static ZoneOffset offset(Property property) throws InvalidEventException {
        try {
            return ZoneOffset.of(property.value());
        } catch (DateTimeException e) {
            throw property.invalid().causedBy(e);
        }
    }
}

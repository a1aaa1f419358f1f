package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.ics.Component.Property;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;

/** An RRULE as a file has it, including those that a window may not have. */
record EventRule(Property property) {
    private static final int MAX_STARTS = 10_000;
    private static final int MAX_TIMES_PER_DAY = 100;
    private static final Pattern UNTIL = Pattern.compile("(?i)UNTIL=([^;]*);?");
    private static final Pattern COUNT = Pattern.compile("(?i)COUNT=(\\d{1,9})(;|$)");

    /** The rule without the spaces and the trailing semicolon that some exporters add. */
    String text() {
        return property.value().replace(" ", "").replaceFirst(";$", "");
    }

    /** The rule with its UNTIL as a local time of the zone. */
    String localText(EventZone zone) throws InvalidEventException {
        return withoutUntil()
                + until(zone)
                        .map(end -> ";UNTIL=" + EventTime.FORMAT.format(zone.local(end)))
                        .orElse("");
    }

    /** The last start, or a bound on it; empty unless the rule has ended by {@code now}. */
    Optional<Instant> end(EventTime start, Instant now) throws InvalidEventException {
        Matcher count = COUNT.matcher(text());
        Optional<Instant> until = until(start.zone()).filter(now::isAfter);
        if (until.isPresent() || !count.find()) {
            return until;
        }
        List<LocalDateTime> starts = expand(start.local(), start.zone(), now);
        return starts.size() == Integer.parseInt(count.group(1))
                ? starts.stream().max(Comparator.naturalOrder()).map(start.zone()::instant)
                : Optional.empty();
    }

    /** The first 10,000 local starts up to {@code end}. */
    List<LocalDateTime> expand(LocalDateTime start, EventZone zone, Instant end) throws InvalidEventException {
        LocalDateTime last = zone.local(until(zone).filter(end::isAfter).orElse(end));
        try {
            Recur<OffsetDateTime> recur = new Recur<>(withoutUntil().toUpperCase(Locale.ROOT));
            long times = Stream.of(recur.getHourList(), recur.getMinuteList(), recur.getSecondList())
                    .mapToLong(values -> Math.max(1, values.size()))
                    .reduce(1, (a, b) -> a * b);
            if (times > MAX_TIMES_PER_DAY) {
                throw property.invalid();
            }
            // ical4j would compare values without an offset in the JVM's default zone.
            OffsetDateTime seed = start.atOffset(ZoneOffset.UTC);
            return recur.getDates(seed, seed, last.atOffset(ZoneOffset.UTC), MAX_STARTS).stream()
                    .map(OffsetDateTime::toLocalDateTime)
                    .toList();
        } catch (RuntimeException e) {
            throw property.invalid().causedBy(e);
        }
    }

    private String withoutUntil() {
        return UNTIL.matcher(text()).replaceFirst("").replaceFirst(";$", "");
    }

    private Optional<Instant> until(EventZone zone) throws InvalidEventException {
        Matcher until = UNTIL.matcher(text());
        if (!until.find()) {
            return Optional.empty();
        }
        EventTime end = EventTime.read(property.withValue(until.group(1)), zone);
        return Optional.of(end.day() ? zone.instant(end.local().plusDays(1)).minusSeconds(1) : end.instant());
    }
}

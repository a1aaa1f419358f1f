package dev.rota.coordinator.calendar;

import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A window with its time zone resolved and its recurrence rule parsed. */
final class WindowSchedule {
    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(31);
    /** An earlier start is assumed to be a typo. */
    private static final LocalDateTime FIRST = LocalDateTime.of(1970, 1, 1, 0, 0);
    /** The search horizon. */
    private static final LocalDateTime END = LocalDateTime.of(3000, 1, 1, 0, 0);
    /** How far a start can shift where a zone has skipped a day. */
    private static final Duration MOVED = Duration.ofDays(1);

    private final Window window;
    private final ZoneId zone;
    private final Optional<Recurrence> rule;
    private final SortedSet<LocalDateTime> dates;
    private final SortedSet<LocalDateTime> except;

    private WindowSchedule(Window window, ZoneId zone, Optional<Recurrence> rule) {
        this.window = window;
        this.zone = zone;
        this.rule = rule;
        this.dates = new TreeSet<>(window.dates());
        this.except = new TreeSet<>(window.except());
    }

    static WindowSchedule of(Window w) throws InvalidWindowException {
        ZoneId zone = Zones.named(w.zone());
        if (w.duration().compareTo(SHORTEST) < 0 || w.duration().compareTo(LONGEST) > 0) {
            throw new InvalidWindowException("its duration is "
                    + (w.duration().isNegative() ? "negative" : DurationText.text(w.duration()))
                    + "; expected " + DurationText.text(SHORTEST) + " to " + DurationText.text(LONGEST));
        }
        check(w.start());
        for (LocalDateTime date : w.dates()) {
            check(date);
        }
        WindowSchedule schedule = new WindowSchedule(
                w, zone, w.rule().isEmpty() ? Optional.empty() : Optional.of(Recurrence.read(w.rule())));
        schedule.requirePauses();
        return schedule;
    }

    private static void check(LocalDateTime start) throws InvalidWindowException {
        if (start.isBefore(FIRST) || !start.isBefore(END)) {
            throw new InvalidWindowException("it starts in the year " + start.getYear() + "; expected "
                    + FIRST.getYear() + " to " + (END.getYear() - 1));
        }
        if (!start.withNano(0).equals(start)) {
            throw new InvalidWindowException("it starts at " + start + "; use whole seconds");
        }
    }

    /** Rejects a window that never closes because its rule recurs before each opening ends. */
    private void requirePauses() throws InvalidWindowException {
        if (rule.isEmpty()) {
            return;
        }
        Opening first = new MergedOpenings(openings(new ZonedStarts(ruled(window.start()), zone))).peek();
        if (first != null && first.length().compareTo(MergedOpenings.LONGEST) >= 0) {
            throw new InvalidWindowException("it never closes: its rule '" + window.rule()
                    + "' reopens it within its duration of " + DurationText.text(window.duration())
                    + "; use a shorter duration, or plan without a window");
        }
    }

    /** Openings of the starts that are not before {@code from}, merged. */
    LookaheadIterator<Opening> openings(Instant from) {
        LocalDateTime local = LocalDateTime.ofInstant(from.minus(MOVED), zone);
        ZonedStarts starts = new ZonedStarts(local(local, except), zone);
        Instant first = starts.peek();
        while (first != null && first.isBefore(from)) {
            starts.next();
            first = starts.peek();
        }
        return new MergedOpenings(openings(starts));
    }

    private LookaheadIterator<Opening> openings(ZonedStarts starts) {
        return new LookaheadIterator<>() {
            @Override
            @Nullable Opening find() {
                Instant start = starts.peek();
                return start == null
                        ? null
                        : new Opening(
                                starts.next(), Openings.end(start.atZone(zone), window.duration(), window.wholeDays()));
            }
        };
    }

    /**
     * Rejects an excluded start whose time matches no start on that day, which is probably a typo. Days without any start may be excluded,
     * as holiday lists do.
     */
    void requireExceptions() throws InvalidWindowException {
        if (except.isEmpty()) {
            return;
        }
        SortedSet<LocalDateTime> all = new TreeSet<>();
        LookaheadIterator<LocalDateTime> starts =
                local(except.first().toLocalDate().atStartOfDay(), Collections.emptySortedSet());
        LocalDateTime end = except.last().toLocalDate().plusDays(1).atStartOfDay();
        for (LocalDateTime next = starts.peek(); next != null && next.isBefore(end); next = starts.peek()) {
            all.add(starts.next());
        }
        for (LocalDateTime e : except) {
            SortedSet<LocalDateTime> day = all.subSet(
                    e.toLocalDate().atStartOfDay(), e.toLocalDate().plusDays(1).atStartOfDay());
            if (!day.isEmpty() && !day.contains(e)) {
                throw new InvalidWindowException(
                        "it excludes " + e + ", but starts at " + day.first() + " that day; exclude that time instead");
            }
        }
    }

    /** The local starts from {@code from} on. Added dates may precede the rule's start. */
    private LookaheadIterator<LocalDateTime> local(LocalDateTime from, SortedSet<LocalDateTime> without) {
        return new LocalStarts(ruled(from), dates.tailSet(from), without);
    }

    private LookaheadIterator<LocalDateTime> ruled(LocalDateTime from) {
        if (rule.isPresent()) {
            return rule.get().starts(window.start(), from, zone, END);
        }
        return LookaheadIterator.of(window.start().isBefore(from) ? List.of() : List.of(window.start()));
    }
}

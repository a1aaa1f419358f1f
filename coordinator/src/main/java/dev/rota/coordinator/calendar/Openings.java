package dev.rota.coordinator.calendar;

import com.google.common.collect.Streams;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes a window's openings as half-open intervals of elapsed time. An opening belongs to the day it starts. A start
 * in a daylight saving gap moves forward by the gap; an ambiguous start uses its first occurrence.
 */
public final class Openings {
    private static final Instant FIRST = Instant.EPOCH;
    private static final Instant END = Instant.parse("3000-01-01T00:00:00Z");

    private Openings() {}

    /**
     * Why a window is invalid, as a sentence to follow its name; empty if it is valid.
     *
     * <p>The window is validated as of the time it was added, so it stays valid after its last opening.
     */
    public static Optional<String> problem(Window w) {
        try {
            WindowSchedule schedule = WindowSchedule.of(w);
            schedule.requireExceptions();
            if (!after(schedule, w, w.at()).hasNext()) {
                throw new InvalidWindowException(
                        after(schedule, w, FIRST).hasNext()
                                ? "it has no opening after " + w.at() + "; set a later start or end"
                                : "it never opens: "
                                        + (w.rule().isEmpty()
                                                ? "all of its starts are excluded"
                                                : "its rule '" + w.rule() + "' matches no date"));
            }
            return Optional.empty();
        } catch (InvalidWindowException e) {
            return Optional.of(e.sentence());
        }
    }

    /**
     * Lazily computes the merged openings that end after {@code from}, in order. The iterator may be endless, and is empty for an invalid
     * window.
     */
    public static Iterator<Opening> after(Window w, Instant from) {
        return ahead(w, from);
    }

    /** The parts of the openings that none of the freezes covers, and that end after {@code from}. */
    public static Stream<Opening> unfrozen(Iterator<Opening> openings, Collection<Freeze> freezes, Instant from) {
        return Streams.stream(new UnfrozenOpenings(openings, freezes))
                .filter(opening -> opening.to().isAfter(from));
    }

    /** The end of one occurrence. Whole days end at local midnight, even if a clock change makes one shorter or longer. */
    public static Instant end(ZonedDateTime start, Duration duration, boolean wholeDays) {
        LocalDate day = start.toLocalDate();
        return wholeDays && start.isEqual(day.atStartOfDay(start.getZone()))
                ? day.plusDays(duration.toDays()).atStartOfDay(start.getZone()).toInstant()
                : start.toInstant().plus(duration);
    }

    static LookaheadIterator<Opening> ahead(Window w, Instant from) {
        try {
            return after(WindowSchedule.of(w), w, from);
        } catch (InvalidWindowException e) {
            return LookaheadIterator.of(List.of());
        }
    }

    private static LookaheadIterator<Opening> after(WindowSchedule schedule, Window w, Instant from) {
        if (!from.isBefore(END)) {
            return LookaheadIterator.of(List.of());
        }
        Instant asked = from.isBefore(FIRST) ? FIRST : from;
        Duration longest = w.duration().plusDays(w.wholeDays() ? 1 : 0);
        Duration back = longest.multipliedBy(2);
        while (true) {
            Instant first = asked.minus(back);
            LookaheadIterator<Opening> all = schedule.openings(first);
            boolean whole = back.compareTo(MergedOpenings.LONGEST) > 0;
            for (Opening o = all.peek(); o != null && !o.to().isAfter(asked); o = all.peek()) {
                all.next();
                whole = true;
            }
            Opening next = all.peek();
            // An occurrence that starts before `first` may extend into the first opening found.
            if (whole || next == null || next.from().isAfter(first.plus(longest))) {
                return all;
            }
            back = back.multipliedBy(4);
        }
    }
}

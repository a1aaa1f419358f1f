package dev.rota.coordinator.calendar;

import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.plan.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Evaluates the calendar for a plan. Freezes override windows and also apply to plans without one. A global pause
 * admits nothing, but forecasts assume that it ends now.
 */
public final class Timetable {
    /** The scheduling horizon. */
    static final Duration AHEAD = Duration.ofDays(731);

    private final Calendar calendar;

    public Timetable(Calendar calendar) {
        this.calendar = calendar;
    }

    /** What the calendar allows a rollout of the plan now. {@link CalendarAdmission#FREE} if no window binds it and no freeze is ahead. */
    public CalendarAdmission admission(Plan plan, Instant now) {
        if (calendar.globalPause().isPresent()) {
            return CalendarAdmission.closed(
                    CalendarAdmission.ALL_HELD, calendar.globalPause().get().sentence(), Optional.empty());
        }
        ApplicableWindows bound = ApplicableWindows.of(calendar, plan);
        LookaheadIterator<Opening> open = free(bound, plan, now);
        Opening first = open.peek();
        if (first != null && first.covers(now)) {
            open.next();
            return first.to().equals(Instant.MAX)
                    ? CalendarAdmission.FREE
                    : CalendarAdmission.until(first.to(), beginning(open));
        }
        Optional<Instant> next = beginning(open);
        Optional<Freeze> freeze =
                freezes(plan).stream().filter(f -> f.covers(now)).max(Comparator.comparing(Freeze::to));
        if (freeze.isPresent()) {
            return CalendarAdmission.closed(
                    CalendarAdmission.FROZEN, freeze.get().sentence(), next);
        }
        return next.isPresent()
                ? CalendarAdmission.closed(CalendarAdmission.OUTSIDE_WINDOW, bound.closed(), next)
                : CalendarAdmission.closed(CalendarAdmission.NO_WINDOW, bound.never(), next);
    }

    /** When the admission next changes with time alone; empty if never. */
    public Optional<Instant> changes(Plan plan, Instant now) {
        if (calendar.globalPause().isPresent()) {
            return Optional.empty();
        }
        SortedSet<Instant> edges = new TreeSet<>();
        for (Freeze f : freezes(plan)) {
            edges.add(f.from());
            edges.add(f.to());
        }
        Opening open = free(ApplicableWindows.of(calendar, plan), plan, now).peek();
        if (open != null) {
            edges.add(open.from());
            edges.add(open.to());
        }
        CalendarAdmission before = admission(plan, now);
        return edges.tailSet(now.plusNanos(1)).stream()
                .filter(edge -> !edge.equals(Instant.MAX))
                .filter(edge -> !admission(plan, edge).equals(before))
                .findFirst();
    }

    /** Predicts when the plan's segments run, starting at a batch. */
    public Forecast forecast(Plan plan, int fromBatch, Instant now) {
        ApplicableWindows bound = ApplicableWindows.of(calendar, plan);
        return new SegmentScheduler(plan, bound, free(bound, plan, now), freezes(plan), now).from(fromBatch);
    }

    private List<Freeze> freezes(Plan plan) {
        return calendar.freezes().values().stream().filter(f -> f.stops(plan)).toList();
    }

    private LookaheadIterator<Opening> free(ApplicableWindows bound, Plan plan, Instant from) {
        LookaheadIterator<Opening> free = new UnfrozenOpenings(bound.openings(from), freezes(plan));
        for (Opening o = free.peek(); o != null && !o.to().isAfter(from); o = free.peek()) {
            free.next();
        }
        return free;
    }

    private static Optional<Instant> beginning(LookaheadIterator<Opening> open) {
        return Optional.ofNullable(open.peek()).map(Opening::from);
    }
}

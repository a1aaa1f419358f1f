package dev.rota.coordinator.calendar;

import dev.rota.coordinator.calendar.Forecast.Slot;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.layout.PlanSegment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Places each plan segment in the earliest opening where it fits. */
final class SegmentScheduler {
    /** Bounds the search. A plan that needs more openings is treated as never finishing. */
    private static final int MAX_OPENINGS = 400;

    private final Plan plan;
    private final ApplicableWindows bound;
    private final LookaheadIterator<Opening> open;
    private final List<Freeze> freezes;
    private final Instant end;
    private Instant now;
    private int passed;
    private Duration longest = Duration.ZERO;

    SegmentScheduler(
            Plan plan, ApplicableWindows bound, LookaheadIterator<Opening> open, List<Freeze> freezes, Instant now) {
        this.plan = plan;
        this.bound = bound;
        this.open = open;
        this.freezes =
                freezes.stream().sorted(Comparator.comparing(Freeze::from)).toList();
        this.end = now.plus(Timetable.AHEAD);
        this.now = now;
    }

    Forecast from(int batch) {
        List<Slot> slots = new ArrayList<>();
        for (int first = batch; first < plan.batches().size(); ) {
            PlanSegment next = PlanSegment.from(plan, first);
            Optional<Instant> start = next.touches() ? room(next.room()) : Optional.of(thawed());
            if (start.isEmpty()) {
                return new Forecast(slots, alarm(next));
            }
            now = start.get().plus(next.forward());
            slots.add(new Slot(next, start.get(), now));
            first = next.end();
        }
        return new Forecast(slots, "");
    }

    /** The earliest instant from which the whole duration fits into an opening. */
    private Optional<Instant> room(Duration needs) {
        for (Opening o = open.peek();
                o != null && passed < MAX_OPENINGS && o.from().isBefore(end);
                o = open.peek()) {
            Instant start = o.from().isBefore(now) ? now : o.from();
            if (!start.plus(needs).isAfter(o.to())) {
                return Optional.of(start);
            }
            longest = o.length().compareTo(longest) > 0 ? o.length() : longest;
            passed++;
            open.next();
        }
        return Optional.empty();
    }

    /** Now, or the end of the current freezes. A segment that disrupts nothing needs no window. */
    private Instant thawed() {
        Instant start = now;
        for (Freeze f : freezes) {
            start = f.covers(start) ? f.to() : start;
        }
        return start;
    }

    private String alarm(PlanSegment s) {
        String title = "'" + plan.batches().get(s.first()).title() + "'";
        if (longest.isZero()) {
            return bound.never();
        }
        return s.room().compareTo(longest) > 0
                ? title + " needs " + DurationText.text(s.room().plusMillis(999))
                        + ", including time for a rollback; the longest upcoming opening is "
                        + DurationText.text(longest)
                : "the remaining openings end before " + title + " can run";
    }
}

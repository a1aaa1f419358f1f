package dev.rota.coordinator.calendar;

import dev.rota.coordinator.plan.layout.PlanSegment;
import java.time.Instant;
import java.util.List;

/**
 * The predicted schedule of a plan's segments, assuming upper duration estimates and no operator waits.
 *
 * @param slots in order, without the segments that cannot be placed
 * @param alarm why the plan does not fit into the coming openings; empty if it fits
 */
public record Forecast(List<Slot> slots, String alarm) {
    public Forecast {
        slots = List.copyOf(slots);
    }

    /**
     * The predicted time of a segment.
     *
     * @param to its end, excluding the time reserved for a rollback
     */
    public record Slot(PlanSegment stretch, Instant from, Instant to) {}
}

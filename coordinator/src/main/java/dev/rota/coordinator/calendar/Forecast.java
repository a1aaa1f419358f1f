package dev.rota.coordinator.calendar;

import dev.rota.coordinator.plan.layout.PlanSegment;
import java.time.Instant;
import java.util.List;

/**
 * The predicted schedule of a plan's segments, assuming upper duration estimates and no operator waits.
 *
 * @param slots in order; what cannot be placed is left out
 * @param alarm why it cannot all be done in the coming openings; empty: it can
 */
public record Forecast(List<Slot> slots, String alarm) {
    /** Copies the slots. */
    public Forecast {
        slots = List.copyOf(slots);
    }

    /**
     * When a stretch would run.
     *
     * @param to when it would be over, without the time for a way back
     */
    public record Slot(PlanSegment stretch, Instant from, Instant to) {}
}

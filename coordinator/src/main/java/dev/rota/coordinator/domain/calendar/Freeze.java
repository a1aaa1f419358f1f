package dev.rota.coordinator.domain.calendar;

import dev.rota.coordinator.domain.plan.Plan;
import java.time.Instant;

/**
 * A period in which no new work may start, regardless of windows.
 *
 * @param from the first instant
 * @param to the first instant after it
 * @param origin where it was imported from
 */
public record Freeze(
        String name, Instant from, Instant to, Scope scope, String reason, String by, Instant at, ImportOrigin origin) {
    /** One that is added by hand. */
    public Freeze(String name, Instant from, Instant to, Scope scope, String reason, String by, Instant at) {
        this(name, from, to, scope, reason, by, at, ImportOrigin.NONE);
    }

    /** The same, added by somebody else at another time. */
    public Freeze added(String who, Instant when) {
        return new Freeze(name, from, to, scope, reason, who, when, origin);
    }

    /**
     * Whether it stops that plan. What takes something back is only stopped where its operation is named; a repair has none, and never is.
     */
    public boolean stops(Plan plan) {
        return scope.covers(plan)
                && Scope.kind(plan).schedulable()
                && (!scope.operations().isEmpty() || !plan.operation().recovers());
    }

    /** Whether it is in force then. */
    public boolean covers(Instant t) {
        return !t.isBefore(from) && t.isBefore(to);
    }

    /** Why nothing may begin, for a person. */
    public String sentence() {
        return "freeze " + name + " of " + by + " is in force until " + to + ": " + reason;
    }
}

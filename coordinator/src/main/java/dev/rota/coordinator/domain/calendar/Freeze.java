package dev.rota.coordinator.domain.calendar;

import dev.rota.coordinator.domain.plan.Plan;
import java.time.Instant;

/**
 * A period in which no new work may start, regardless of windows.
 *
 * @param from inclusive
 * @param to exclusive
 * @param origin where it was imported from
 */
public record Freeze(
        String name, Instant from, Instant to, Scope scope, String reason, String by, Instant at, ImportOrigin origin) {
    /** Creates a freeze that was not imported. */
    public Freeze(String name, Instant from, Instant to, Scope scope, String reason, String by, Instant at) {
        this(name, from, to, scope, reason, by, at, ImportOrigin.NONE);
    }

    /** Returns a copy with another author and creation time. */
    public Freeze added(String who, Instant when) {
        return new Freeze(name, from, to, scope, reason, who, when, origin);
    }

    /** Whether this freeze blocks the plan. A recovery is blocked only if the scope names its operation; a repair is never blocked. */
    public boolean stops(Plan plan) {
        return plan.clusters().stream()
                        .anyMatch(cluster ->
                                scope.covers(cluster, Scope.kind(plan).label(), plan.mode()))
                && Scope.kind(plan).schedulable()
                && (!scope.operations().isEmpty() || !plan.operation().recovers());
    }

    public boolean covers(Instant t) {
        return !t.isBefore(from) && t.isBefore(to);
    }

    /** Explains to an operator why no work may start. */
    public String sentence() {
        return "freeze " + name + " of " + by + " is in force until " + to + ": " + reason;
    }
}

package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.plan.Plan;
import java.time.Instant;

/** Frozen copy of {@code domain.Freeze} as of journal format 6. */
public record Freeze(
        String name, Instant from, Instant to, Scope scope, String reason, String by, Instant at, Origin origin) {
    public boolean stops(Plan plan) {
        return scope.covers(plan) && !plan.repair() && (!scope.operations().isEmpty() || !plan.takesSomethingBack());
    }

    public boolean covers(Instant t) {
        return !t.isBefore(from) && t.isBefore(to);
    }

    public String sentence() {
        return "freeze " + name + " of " + by + " is in force until " + to + ": " + reason;
    }
}

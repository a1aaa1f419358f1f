package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.wire.journal.v1.FreezeRecord;
import dev.rota.wire.journal.v1.ScopeRecord;
import java.time.Instant;
import java.util.List;

/** A stored freeze, with its times. */
public record Freeze(FreezeRecord stored, Instant from, Instant to, Instant at) {
    public String name() {
        return stored.getName();
    }

    public boolean stops(Plan plan) {
        ScopeRecord scope = stored.getScope();
        boolean inScope = includes(scope.getClustersList(), plan.cluster())
                && includes(scope.getOperationsList(), plan.operation())
                && includes(scope.getModesList(), plan.mode().label());
        return inScope && !plan.repair() && (scope.getOperationsCount() > 0 || !plan.takesSomethingBack());
    }

    private static boolean includes(List<String> allOrSome, String value) {
        return allOrSome.isEmpty() || allOrSome.contains(value);
    }

    public boolean covers(Instant t) {
        return !t.isBefore(from) && t.isBefore(to);
    }

    public String sentence() {
        return "freeze " + name() + " of " + stored.getBy() + " is in force until " + to + ": " + stored.getReason();
    }
}

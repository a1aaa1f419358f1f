package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import java.time.Instant;
import java.util.List;

public record Turnback(String by, Instant at, String why, boolean all, List<PlannedStep> steps) {
    public Turnback {
        steps = List.copyOf(steps);
    }

    public Turnback andAll() {
        return new Turnback(by, at, why, true, steps);
    }
}

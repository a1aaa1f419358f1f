package dev.rota.coordinator.legacy.plan;

import java.util.List;

/** What the engine needs to roll a hop back. */
public record WayBack(List<Plan.PlannedStep> steps, boolean readsNewerData, String obstacle) {}

package dev.rota.coordinator.legacy.plan;

/** Frozen copy of {@code domain.BlockerPlan} as of journal format 6. */
public record BlockerPlan(String name, String what) {}

package dev.rota.coordinator.legacy.plan;

public record BlockerPlan(String name, String what) {}

package dev.rota.coordinator.domain.monitoring;

/**
 * An external check that may keep the next node from being taken out of service.
 *
 * @param what a one-line description of the check; equal for equal checks
 */
public record BlockerPlan(String name, String what) {}

package dev.rota.coordinator.domain.monitoring;

/**
 * The result of a blocker check.
 *
 * @param blocks whether the next node must stay in service; true if the check could not run
 * @param said one line of output, or the reason the check could not run
 */
public record BlockerResult(String name, boolean blocks, String said) {}

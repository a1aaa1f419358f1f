package dev.rota.coordinator.domain.monitoring;

/**
 * The result of a blocker check.
 *
 * @param blocks whether the next node may not be taken out of service; one that could not be asked blocks
 * @param said one line of output, or the reason the check could not run
 */
public record BlockerResult(String name, boolean blocks, String said) {}

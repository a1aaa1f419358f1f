package dev.rota.coordinator.domain.inventory;

/**
 * A kind of error that a product has logged recently.
 *
 * @param rollout the rollout with whose turn it began, if it keeps recurring; otherwise empty
 * @param text set with {@code rollout}; it has no user content
 */
public record LoggedError(String kind, String rollout, String text) {}

package dev.rota.coordinator.runtime.advice.model;

import dev.rota.coordinator.history.LastUpgrade;
import java.util.List;
import java.util.Optional;

/**
 * The ways to the release before a cluster's last upgrade.
 *
 * @param complete the upgrade is undone, and the nodes were seen serving
 * @param ways best first
 * @param obstacles why there is no way, or none that keeps the data
 */
public record Rollbacks(Optional<LastUpgrade> upgrade, boolean complete, List<Remedy> ways, List<Obstacle> obstacles) {}

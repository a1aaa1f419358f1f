package dev.rota.coordinator.plan.self;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.NodeSelection;
import java.util.List;

/**
 * An admin's request to upgrade Rota itself.
 *
 * @param platforms what the release has packages for, such as {@code deb amd64}; empty if unknown
 * @param parallel how many hosts without a coordinator are upgraded at once, after the first
 */
public record SelfUpgradeRequest(
        Version to, NodeSelection selection, List<String> platforms, int parallel, boolean dryRun) {
    public SelfUpgradeRequest {
        platforms = List.copyOf(platforms);
    }
}

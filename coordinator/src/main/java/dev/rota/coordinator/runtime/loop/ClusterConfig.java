package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.Recipes;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import java.util.Map;

/** The clusters, recipes and external checks of this coordinator's configuration. Immutable. */
public final class ClusterConfig {
    private final Inventory inventory;
    private final Recipes recipes;
    private final ExternalMonitoring outside;

    public ClusterConfig(Inventory inventory, Recipes recipes, ExternalMonitoring outside) {
        this.inventory = inventory;
        this.recipes = recipes;
        this.outside = outside;
    }

    /** The clusters of the configuration. */
    public Inventory inventory() {
        return inventory;
    }

    /** All recipes. */
    public Recipes recipes() {
        return recipes;
    }

    /** The cluster of that name. */
    public Inventory.Cluster cluster(String name) throws Refusal {
        return inventory
                .cluster(name)
                .orElseThrow(() -> new Refusal(
                        Kind.NOT_FOUND,
                        RefusalCode.NO_CLUSTER,
                        "there is no cluster '" + name + "'; known clusters: "
                                + String.join(
                                        ", ",
                                        inventory.clusters().stream()
                                                .map(Inventory.Cluster::name)
                                                .toList())));
    }

    /** What is configured for watching a cluster from outside. */
    public ClusterChecks checks(String cluster) {
        return outside.of(cluster);
    }

    /** Whether a second operator must approve the plans of a cluster. */
    public boolean requiresApproval(String cluster) {
        return checks(cluster).approval();
    }

    /** What scripts may have run, by name. */
    public Map<String, NamedCommand> commands() {
        return outside.commands();
    }
}

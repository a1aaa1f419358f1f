package dev.rota.coordinator.runtime;

import dev.rota.contract.Recipes;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.port.ClusterChecks;
import dev.rota.coordinator.port.NamedCommand;
import dev.rota.coordinator.port.OutsideWatch;
import dev.rota.coordinator.runtime.Refusal.Kind;
import java.util.Map;

/** The clusters, recipes and external checks of this coordinator's configuration. Immutable. */
public final class ClusterConfig {
    private final Inventory inventory;
    private final Recipes recipes;
    private final OutsideWatch outside;

    ClusterConfig(Inventory inventory, Recipes recipes, OutsideWatch outside) {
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
                        "there is no cluster '" + name + "'; known are: "
                                + String.join(
                                        ", ",
                                        inventory.clusters().stream()
                                                .map(Inventory.Cluster::name)
                                                .toList())));
    }

    /** What is configured for watching a cluster from outside. */
    ClusterChecks checks(String cluster) {
        return outside.of(cluster);
    }

    /** What scripts may have run, by name. */
    Map<String, NamedCommand> commands() {
        return outside.commands();
    }
}

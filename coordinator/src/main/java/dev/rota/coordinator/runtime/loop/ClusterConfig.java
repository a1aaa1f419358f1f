package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The effective inventory, and the recipes and external checks of this coordinator's configuration. They change at run time, so
 * components keep this holder instead of its contents. Thread-safe.
 */
public final class ClusterConfig {
    private final Supplier<InventoryChanges> changes;
    private final IntSupplier featureLevel;
    private volatile Settings settings;
    private volatile @Nullable Merged merged;

    /**
     * The reloadable part of the configuration.
     *
     * @param inventory as the file has it, including the clusters without nodes
     */
    public record Settings(
            Inventory inventory,
            Recipes recipes,
            ExternalMonitoring outside,
            ReleaseSettings releases,
            CopyPolicy.Table copies,
            CertificateOwners owners) {
        public Settings(Inventory inventory, Recipes recipes, ExternalMonitoring outside, ReleaseSettings releases) {
            this(inventory, recipes, outside, releases, CopyPolicy.Table.EMPTY, CertificateOwners.NONE);
        }

        public Settings(Inventory inventory, Recipes recipes, ExternalMonitoring outside) {
            this(inventory, recipes, outside, ReleaseSettings.NONE);
        }

        public Settings with(ReleaseSettings other) {
            return new Settings(inventory, recipes, outside, other, copies, owners);
        }

        public Settings with(CopyPolicy.Table other) {
            return new Settings(inventory, recipes, outside, releases, other, owners);
        }

        public Settings with(CertificateOwners other) {
            return new Settings(inventory, recipes, outside, releases, copies, other);
        }
    }

    private record Merged(Inventory configured, InventoryChanges changes, Inventory effective) {}

    /** {@code changes} supplies the inventory changes that are visible to the calling thread. */
    public ClusterConfig(Settings settings, Supplier<InventoryChanges> changes, IntSupplier featureLevel) {
        this.featureLevel = featureLevel;
        this.settings = settings;
        this.changes = changes;
    }

    public Settings settings() {
        return settings;
    }

    /** Replaces the settings. Call it on the event loop, so that no transaction sees both. */
    public void use(Settings reloaded) {
        settings = reloaded;
    }

    /** The clusters of the configuration with the run-time changes; in a transaction, pending ones included. */
    public Inventory inventory() {
        Inventory configured = settings.inventory();
        InventoryChanges current = changes.get();
        Merged last = merged;
        if (last == null
                || !last.configured().equals(configured)
                || !last.changes().equals(current)) {
            last = new Merged(configured, current, current.applyTo(configured));
            merged = last;
        }
        return last.effective();
    }

    /** The run-time changes of the inventory. */
    public InventoryChanges changes() {
        return changes.get();
    }

    public ReleaseSettings releases() {
        return settings.releases();
    }

    /** Where a cluster's backups are copied to, if anywhere. */
    public Optional<CopyPolicy> copies(String cluster) {
        return settings.copies().of(cluster);
    }

    public Recipes recipes() {
        return settings.recipes();
    }

    /** The cluster of that name, whose recipe this coordinator has. */
    public Inventory.Cluster cluster(String name) throws Refusal {
        Inventory inventory = inventory();
        Optional<Inventory.Cluster> cluster = inventory.cluster(name);
        if (cluster.isEmpty()) {
            String known =
                    inventory.clusters().stream().map(Inventory.Cluster::name).collect(Collectors.joining(", "));
            throw new Refusal(
                    Kind.NOT_FOUND,
                    RefusalCode.NO_CLUSTER,
                    "there is no cluster '" + name + "'; "
                            + (known.isEmpty() ? "no node has joined yet" : "known clusters: " + known));
        }
        Optional<String> missing = missingRecipe(cluster.get());
        if (missing.isPresent()) {
            throw new Refusal(Kind.REFUSED, RefusalCode.NO_PRODUCT, missing.get());
        }
        return cluster.get();
    }

    /** A cluster that was created at run time may use a recipe that only another coordinator has. */
    public Optional<String> missingRecipe(Inventory.Cluster cluster) {
        return recipes().find(cluster.recipe()).isPresent()
                ? Optional.empty()
                : Optional.of("cluster " + cluster.name() + " uses recipe " + cluster.recipe()
                        + ", which this coordinator lacks; copy it into its recipes directory and reload it");
    }

    /** The external checks configured for a cluster. */
    public ClusterChecks checks(String cluster) {
        return settings.outside().of(cluster);
    }

    /** The default plan options of a cluster. Unless they say otherwise, a generic Compose service is rolled back if that loses nothing. */
    public PlanDefaults defaults(String cluster) {
        PlanDefaults configured = checks(cluster).defaults();
        boolean generic = inventory()
                .cluster(cluster)
                .filter(c -> ComposeProducts.isGeneric(c.recipe()))
                .isPresent();
        return generic && keepsWrites() ? configured.orOnFailure(FailurePolicy.Then.ROLLBACK_LOSSLESS) : configured;
    }

    public Optional<FailurePolicy.Then> defaultOnFailure(String cluster) {
        return defaults(cluster).onFailure();
    }

    /** Whether the journal can store the failure policy that loses no write. */
    public boolean keepsWrites() {
        return featureLevel.getAsInt() >= FeatureLevel.KEPT_WRITES;
    }

    /** Whether the journal has the accounts of the people who sign in through the identity provider. */
    public boolean keepsAccounts() {
        return featureLevel.getAsInt() >= FeatureLevel.KEPT_WRITES;
    }

    /** Whether the journal can store the smoke tests that fail between rollouts. */
    public boolean keepsSmokeAlarms() {
        return featureLevel.getAsInt() >= FeatureLevel.KEPT_WRITES;
    }

    /** Whether a second operator must approve the plans of a cluster. */
    public boolean requiresApproval(String cluster) {
        return checks(cluster).approval();
    }

    /** The commands that scripts may run, by name. */
    public Map<String, NamedCommand> commands() {
        return settings.outside().commands();
    }
}

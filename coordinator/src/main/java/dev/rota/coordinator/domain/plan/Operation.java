package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import java.util.Optional;

/**
 * The operation that a plan performs. Rules ask for its properties; code that treats every operation differently switches on
 * {@link #kind} without a default, so a new operation does not compile until each case is decided.
 */
public sealed interface Operation
        permits Operation.Upgrade,
                Operation.Rollback,
                Operation.Restore,
                Operation.Restart,
                Operation.Backup,
                Reload,
                Reconfiguration,
                Patch,
                Operation.Repair,
                Operation.Finalize,
                Operation.SelfUpgrade {

    /** Installs another release, in one or more hops. */
    record Upgrade() implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.UPGRADE;
        }
    }

    /** Returns to the release that the cluster ran before a rollout. */
    record Rollback(String rollout) implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.ROLLBACK;
        }

        @Override
        public Optional<String> rollbackOf() {
            return Optional.of(rollout);
        }
    }

    /**
     * Restores a node's backup, named by the hop that made it, under the installed release. Without a backup, the hop's detached nodes get
     * their data by joining the others, and {@code node} is the first of them.
     */
    record Restore(String node, String backup) implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.RESTORE;
        }

        @Override
        public Optional<String> oneWay() {
            return backup.isEmpty()
                    ? Optional.of("a node that is to rejoin has no sound state to return to")
                    : Optional.empty();
        }
    }

    /** Restarts the nodes with the installed release. */
    record Restart() implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.RESTART;
        }
    }

    /** Takes the recipe's backup. If that needs a stopped product, it is a restart of all nodes with the backup in between. */
    record Backup(boolean stops) implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.BACKUP;
        }

        @Override
        public boolean keepsNodesInService() {
            return !stops;
        }
    }

    /** Runs the compensations that earlier rollouts left pending. */
    record Repair() implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.REPAIR;
        }
    }

    /** Runs the finalize phase that an upgrade left pending. */
    record Finalize() implements Operation {
        @Override
        public OperationKind kind() {
            return OperationKind.FINALIZE;
        }
    }

    /**
     * Installs a newer package of Rota on the nodes of all clusters. The {@link Plan.Member#member} of a node is the coordinator that its
     * host runs, or empty.
     */
    record SelfUpgrade() implements Operation {
        /** Replaces the cluster name in self-upgrade plans and rollout ids. */
        public static final String CLUSTER = "self-upgrade";

        /** Why there is no rollback. */
        public static final String ONE_WAY =
                "Rota does not downgrade itself, because a newer version may have changed its data";

        @Override
        public OperationKind kind() {
            return OperationKind.SELF_UPGRADE;
        }
    }

    OperationKind kind();

    default String label() {
        return kind().label();
    }

    /** The default health gate, unless it reloads modules. */
    default GateSettings gate(Recipe recipe) {
        return recipe.monitoring().gate();
    }

    /** The id of the rollout that it reverts. */
    default Optional<String> rollbackOf() {
        return Optional.empty();
    }

    /** Whether it only undoes earlier work, and so may fix a failing service. */
    default boolean recovers() {
        return switch (kind()) {
            case ROLLBACK, RESTORE, REPAIR -> true;
            case RELOAD -> rollbackOf().isPresent();
            case UPGRADE, RESTART, BACKUP, RECONFIGURE, PATCH, FINALIZE, SELF_UPGRADE -> false;
        };
    }

    /** Whether the cluster's metric gates apply. They must not delay the recovery of a failing service. */
    default boolean gatedByMetrics() {
        return switch (kind()) {
            case UPGRADE, RESTART, RECONFIGURE, PATCH, RELOAD -> !recovers();
            case BACKUP, ROLLBACK, RESTORE, REPAIR, FINALIZE, SELF_UPGRADE -> false;
        };
    }

    /** See {@link OperationKind#keepsReleaseAndData}. */
    default boolean keepsReleaseAndData() {
        return kind().keepsReleaseAndData();
    }

    /** Whether a node keeps serving during its turn. */
    default boolean keepsNodesInService() {
        return switch (kind()) {
            case RELOAD, SELF_UPGRADE -> true;
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, PATCH, REPAIR, FINALIZE -> false;
        };
    }

    /** Whether the product is stopped and started again with the same release and data. */
    default boolean restartsInPlace() {
        return switch (kind()) {
            case RESTART, PATCH -> true;
            case RECONFIGURE, BACKUP -> !keepsNodesInService();
            case UPGRADE, ROLLBACK, RESTORE, RELOAD, REPAIR, FINALIZE, SELF_UPGRADE -> false;
        };
    }

    /** Whether it only finishes the cleanup of earlier rollouts, so nodes may be down when it starts. */
    default boolean onlyCompensates() {
        return switch (kind()) {
            case REPAIR -> true;
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, PATCH, FINALIZE, SELF_UPGRADE ->
                false;
        };
    }

    /** Whether rolling a node back leaves in place what the install phase installed. */
    default boolean installsPermanently() {
        return switch (kind()) {
            case PATCH, SELF_UPGRADE -> true;
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, REPAIR, FINALIZE -> false;
        };
    }

    /** Whether it acts on the product, so that the product's health, data and configuration matter. */
    default boolean operatesProduct() {
        return switch (kind()) {
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, PATCH, REPAIR, FINALIZE -> true;
            case SELF_UPGRADE -> false;
        };
    }

    /** Whether it belongs to no cluster of the inventory but changes the hosts of all. It runs alone, and only an admin controls it. */
    default boolean spansAllClusters() {
        return switch (kind()) {
            case SELF_UPGRADE -> true;
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, PATCH, REPAIR, FINALIZE -> false;
        };
    }

    /** Whether a node that already runs the target version has nothing left to do. */
    default boolean raisesVersion() {
        return switch (kind()) {
            case UPGRADE, SELF_UPGRADE -> true;
            case ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, PATCH, REPAIR, FINALIZE -> false;
        };
    }

    /** Why nothing that it has done can be rolled back; empty if that depends on the plan. */
    default Optional<String> oneWay() {
        return switch (kind()) {
            case FINALIZE -> Optional.of("finalization cannot be undone");
            case SELF_UPGRADE -> Optional.of(SelfUpgrade.ONE_WAY);
            case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, PATCH, REPAIR -> Optional.empty();
        };
    }
}

package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.plan.RollbackSource;

/**
 * A verified node backup made by a rollout.
 *
 * @param rollout its id
 * @param hop id of the hop in it, which names the backup of a node
 * @param version of the product that was backed up
 * @param sharedNode the node whose backup of that hop includes what the cluster shares
 */
public record SavedBackup(
        String rollout, String hop, Version version, RollbackSource.Backup backup, String sharedNode) {}

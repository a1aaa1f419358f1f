package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.RollbackSource;

/**
 * A verified node backup made by a rollout.
 *
 * @param hop the hop's id in that rollout, which names the node's backup
 * @param version the product version that was backed up
 * @param sharedNode the node whose backup of that hop includes what the cluster shares
 */
public record SavedBackup(
        String rollout, String hop, Version version, RollbackSource.Backup backup, String sharedNode) {}

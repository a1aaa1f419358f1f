package dev.rota.coordinator.plan;

/**
 * The data loss an operator accepts when a backup is restored.
 *
 * @param sinceBackup accept losing the writes since the backup was made
 * @param now accept losing the current data, which is then not backed up first; for nodes on which a backup can no longer succeed
 */
public record DataLossPolicy(boolean sinceBackup, boolean now) {}

package dev.rota.coordinator.plan;

/**
 * The data loss an operator accepts when a backup is restored.
 *
 * @param sinceBackup what was written since the backup was made
 * @param now what is there now: it is not backed up first. For nodes whose backup cannot work any more
 */
public record DataLossPolicy(boolean sinceBackup, boolean now) {}

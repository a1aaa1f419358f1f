package dev.rota.coordinator.plan;

/**
 * The data loss an operator accepts when a backup is restored.
 *
 * @param sinceBackup accept losing the writes since the backup was made
 * @param now accept losing the current data, which is then not backed up first; for nodes on which a backup can no longer succeed
 * @param pausesFirst the rollout pauses when it is prepared, so that the operator decides immediately before the service is closed
 */
public record DataLossPolicy(boolean sinceBackup, boolean now, boolean pausesFirst) {
    public DataLossPolicy(boolean sinceBackup, boolean now) {
        this(sinceBackup, now, false);
    }
}

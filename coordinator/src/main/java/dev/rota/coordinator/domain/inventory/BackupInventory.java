package dev.rota.coordinator.domain.inventory;

import java.util.Set;

/**
 * The backups that a survey found on a node's disk.
 *
 * @param archives each as {@code HOP/SHA256}
 * @param complete whether the agent could list them all
 */
public record BackupInventory(Set<String> archives, boolean complete) {
    public BackupInventory {
        archives = Set.copyOf(archives);
    }

    /** Whether the backup is proven to be gone. */
    public boolean lacks(String hop, String sha256) {
        return complete && !archives.contains(hop + "/" + sha256);
    }
}

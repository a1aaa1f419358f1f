package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.Set;

/**
 * The backups that a survey found on a node's disk.
 *
 * @param archives each as {@code HOP/SHA256}, with an asterisk as the hop of a copy in the repository
 * @param complete whether the agent could list them all
 * @param mounts those of a Compose service that a backup would have now; empty if unknown
 * @param damaged the hops whose archive has failed its verification; {@code archives} leaves them out
 */
public record BackupInventory(Set<String> archives, boolean complete, List<Mount> mounts, List<String> damaged) {
    public BackupInventory {
        archives = Set.copyOf(archives);
        mounts = List.copyOf(mounts);
    }

    /**
     * A mount, named {@code SERVICE:PATH}.
     *
     * @param shared whether a restore would leave it alone, because another container can write to it
     * @param missingFrom the digests of the archives that are known to lack it
     */
    public record Mount(String name, String size, boolean shared, Set<String> missingFrom) {}

    /** Whether the backup is proven to be gone. */
    public boolean lacks(String hop, String sha256) {
        return complete && !archives.contains(hop + "/" + sha256) && !archives.contains("*/" + sha256);
    }
}

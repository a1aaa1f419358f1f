package dev.rota.coordinator.port;

import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/** Replicates stored bytes to other coordinators before any entry that refers to them is acknowledged. */
@FunctionalInterface
public interface ArtifactReplication {
    /** For a standalone coordinator, which needs no replication. */
    ArtifactReplication ALONE = artifacts -> CompletableFuture.completedFuture(null);

    /**
     * Replicates artifacts to a majority of the voters, including this coordinator, and then continues with the others.
     *
     * @return completes once a majority has stored all of them durably; fails if that does not happen in time, naming the missing
     *     coordinators and the reasons
     */
    CompletableFuture<Void> toMajority(Collection<StoredArtifact> artifacts);
}

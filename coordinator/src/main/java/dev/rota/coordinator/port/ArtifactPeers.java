package dev.rota.coordinator.port;

import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Exchanges artifacts and status with other coordinators, outside the journal. Thread-safe. */
public interface ArtifactPeers {
    /**
     * Asks a coordinator to have these bytes; what it misses it fetches from this one.
     *
     * @return completes once it has all of them, durably; fails with an {@link IOException} that says why it has not; always in bounded
     *     time
     */
    CompletableFuture<Void> hold(String coordinator, Collection<StoredArtifact> artifacts);

    /**
     * Fetches bytes from a coordinator into the own store, verified. From each coordinator one at a time; blocks until it is done.
     *
     * @throws IOException when it does not have them, cannot be reached, or the own disk is too full
     */
    void fetch(String coordinator, StoredArtifact artifact) throws IOException;

    /**
     * What may differ from one coordinator to the other.
     *
     * @param inventorySha256 of the clusters in its configuration
     * @param at its clock when it answered; empty where it does not say that
     * @param featureLevel the highest it supports; 0 from a version without feature levels
     * @param reloadProblem why its last reload is not fully in force; empty if it is
     * @param version of the program that runs
     * @param consoleUrl the origin of its web console; empty if it serves none
     */
    record Description(
            String inventorySha256,
            Optional<Instant> at,
            int featureLevel,
            String reloadProblem,
            String version,
            String consoleUrl) {}

    /** Has a coordinator describe itself; fails with an {@link IOException}. */
    CompletableFuture<Description> describe(String coordinator);
}

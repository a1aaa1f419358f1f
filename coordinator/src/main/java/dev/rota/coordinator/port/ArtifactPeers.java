package dev.rota.coordinator.port;

import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Exchanges artifacts and status with other coordinators, outside the journal. Thread-safe. */
public interface ArtifactPeers {
    /**
     * Asks a coordinator to store these artifacts. It fetches the missing ones from this coordinator.
     *
     * @return completes once it has stored all of them durably, or fails with an {@link IOException} that gives the reason; always in
     *     bounded time
     */
    CompletableFuture<Void> hold(String coordinator, Collection<StoredArtifact> artifacts);

    /**
     * Fetches an artifact from a coordinator into the local store and verifies it. Blocks; one fetch per coordinator runs at a time.
     *
     * @throws IOException if the coordinator lacks the artifact or is unreachable, or the local disk is too full
     */
    void fetch(String coordinator, StoredArtifact artifact) throws IOException;

    /**
     * The properties that may differ between coordinators.
     *
     * @param inventorySha256 the digest of the clusters in its configuration
     * @param at its time when it responded; empty if it reports none
     * @param featureLevel the highest it supports; 0 from a version without feature levels
     * @param reloadProblem why its last reload is not fully in force; empty if it is
     * @param version the version of the running program
     * @param consoleUrl the origin of its web console; empty if it serves none
     * @param peer its address for the journal; empty from an older release
     * @param sharedSettings the digests of the settings that must be the same on all coordinators, by key
     */
    record Description(
            String inventorySha256,
            Optional<Instant> at,
            int featureLevel,
            String reloadProblem,
            String version,
            String consoleUrl,
            String peer,
            Map<String, String> sharedSettings) {}

    /** Requests a coordinator's description. Fails with an {@link IOException}. */
    CompletableFuture<Description> describe(String coordinator);
}

package dev.rota.agent.action.api;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Supplies the bytes of release artifacts. */
public interface ArtifactSource {
    /**
     * Streams an artifact from an offset to its end.
     *
     * @param limit the timeout for the whole read
     * @throws UnavailableException if the source is unreachable or the connection broke; the bytes delivered so far are valid
     * @throws ActionFailure if the source does not have the artifact
     * @throws IOException if the sink throws it
     */
    void read(String sha256, long offset, Duration limit, Sink sink)
            throws IOException, ActionFailure, InterruptedException;

    @FunctionalInterface
    interface Sink {
        void accept(ByteBuffer bytes) throws IOException, ActionFailure;
    }

    /** The source is temporarily unreachable; a retry may succeed. */
    final class UnavailableException extends IOException {

        public UnavailableException(String message) {
            super(message);
        }
    }
}

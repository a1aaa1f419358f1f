package dev.rota.coordinator.port;

import java.io.IOException;

/** Thrown when received bytes do not have the declared SHA-256. */
public final class DigestMismatchException extends IOException {

    /** Both digests are in hex. */
    public DigestMismatchException(String expected, String actual) {
        super("expected SHA-256 " + expected + ", found " + actual + "; nothing was stored");
    }
}

package dev.rota.coordinator.port;

import java.io.IOException;

/** Thrown when the number of received bytes differs from the declared size. */
public final class SizeMismatchException extends IOException {

    /** {@code receivedBytes} may be the count at the time that the upload was stopped. */
    public SizeMismatchException(long announcedBytes, long receivedBytes) {
        super("expected " + announcedBytes + " bytes, found " + receivedBytes + "; nothing was stored");
    }
}

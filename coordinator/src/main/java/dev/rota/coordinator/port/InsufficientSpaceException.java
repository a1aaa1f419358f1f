package dev.rota.coordinator.port;

import java.io.IOException;

/** Thrown when disk space is insufficient. The message gives the location and the free and required space. */
public final class InsufficientSpaceException extends IOException {

    public InsufficientSpaceException(String message) {
        super(message);
    }
}

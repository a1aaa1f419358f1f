package dev.rota.agent.file;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a write would leave less than the configured minimum of free space. */
public final class DiskFullException extends IOException {

    public DiskFullException(Path path, long needed, long free, long floor) {
        super(needed + " bytes do not fit at " + path + ": " + free + " bytes are free and " + floor
                + " must stay free (limits.disk_floor)");
    }
}

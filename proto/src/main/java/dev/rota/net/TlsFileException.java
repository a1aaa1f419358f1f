package dev.rota.net;

import java.io.IOException;
import java.nio.file.Path;

/** A certificate or key file that cannot be used. The message names the file, the cause and the remedy. */
public final class TlsFileException extends IOException {
    private final String file;

    TlsFileException(Path file, String problem) {
        super(file + " " + problem);
        this.file = file.toString();
    }

    TlsFileException(Path file, String problem, Exception cause) {
        super(file + " " + problem, cause);
        this.file = file.toString();
    }

    /** The file to correct. */
    public Path file() {
        return Path.of(file);
    }
}

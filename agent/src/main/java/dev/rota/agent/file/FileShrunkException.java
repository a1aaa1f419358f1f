package dev.rota.agent.file;

import dev.rota.archive.RawPath;
import java.io.IOException;
import java.nio.file.Path;

/** A file was truncated while a backup read it. */
public final class FileShrunkException extends IOException {
    private static final long serialVersionUID = 1L;

    public FileShrunkException(Path file) {
        super(RawPath.of(file) + " became shorter while it was being archived");
    }
}

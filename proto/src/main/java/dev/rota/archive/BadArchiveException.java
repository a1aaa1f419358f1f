package dev.rota.archive;

import java.io.IOException;

/** The archive itself is at fault, not the disk that it is read from or unpacked to. The message follows its name and a colon. */
public final class BadArchiveException extends IOException {
    private static final long serialVersionUID = 1L;

    public BadArchiveException(String problem) {
        super(problem);
    }

    BadArchiveException(String problem, Exception cause) {
        super(problem, cause);
    }
}

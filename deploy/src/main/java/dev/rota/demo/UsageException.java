package dev.rota.demo;

import org.jspecify.annotations.Nullable;

/** Invalid arguments of {@code demo.sh}, {@code crash.sh} or {@code chaos.sh}. */
public final class UsageException extends Exception {

    public UsageException(String message) {
        super(message);
    }

    UsageException(@Nullable String message, Throwable cause) {
        super(message, cause);
    }
}

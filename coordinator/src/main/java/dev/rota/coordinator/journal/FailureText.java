package dev.rota.coordinator.journal;

import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Describes an exception by its root cause. */
final class FailureText {
    private FailureText() {}

    /** Unwraps exceptions that only wrap their cause. */
    static Throwable root(Throwable failure) {
        Throwable cause = failure.getCause();
        boolean carrier = failure instanceof ExecutionException
                || failure instanceof CompletionException
                || failure instanceof UncheckedIOException;
        return carrier && cause != null ? root(cause) : failure;
    }

    static String describe(Throwable failure) {
        Throwable root = root(failure);
        String message = root.getMessage();
        return message == null ? root.getClass().getSimpleName() : message;
    }
}

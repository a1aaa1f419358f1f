package dev.rota.coordinator.runtime.loop;

import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Helpers for futures that fail with a {@link Refusal}. */
public final class Futures {
    private Futures() {}

    /** A computation that may be refused. */
    public interface Refusable<T> {
        T get() throws Refusal;
    }

    /** Runs {@code work} inside a stage of a future, which a refusal then fails. */
    public static <T> T unchecked(Refusable<T> work) {
        try {
            return work.get();
        } catch (Refusal e) {
            throw new CompletionException(e);
        }
    }

    /** The result of a look-up; empty if it is refused. */
    public static <T> Optional<T> found(Refusable<T> lookup) {
        try {
            return Optional.of(lookup.get());
        } catch (Refusal unknown) {
            return Optional.empty();
        }
    }

    /** The exception that failed a future, without the wrapper that dependent stages add. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException c && c.getCause() != null ? c.getCause() : failure;
    }

    /** The message of {@link #cause}. */
    public static String reason(Throwable failure) {
        return String.valueOf(cause(failure).getMessage());
    }
}

package dev.rota.cli.client;

import java.time.Duration;

/**
 * A stream of messages that the caller polls.
 *
 * @param <T> the message
 */
public interface Subscription<T> extends AutoCloseable {
    /**
     * Waits up to {@code atMost} for the next message.
     *
     * @throws dev.rota.cli.exit.CommandFailure if the stream failed
     */
    Received<T> next(Duration atMost) throws InterruptedException;

    /** Cancels the stream. */
    @Override
    void close();

    /**
     * The result of one poll.
     *
     * @param <T> the message
     */
    sealed interface Received<T> {}

    record Message<T>(T value) implements Received<T> {}

    /** No message arrived before the timeout. */
    record Quiet<T>() implements Received<T> {}

    /** The server ended the stream normally. */
    record Completed<T>() implements Received<T> {}
}

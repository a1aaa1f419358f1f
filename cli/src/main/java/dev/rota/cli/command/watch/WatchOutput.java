package dev.rota.cli.command.watch;

import dev.rota.cli.exit.CommandFailure;

/**
 * An output format for a watch.
 *
 * @param <T> what is followed
 */
interface WatchOutput<T> extends AutoCloseable {
    /** Receives the current state, which may be unchanged. */
    void seen(T now);

    /** Called when no message arrived before the timeout. */
    void quiet();

    /** Called when the connection is lost. The watch keeps retrying. */
    void lost(CommandFailure failure);

    /** Called when the connection is restored. */
    void regained();

    /** Called when the subject has ended or needs an operator. */
    void concluded(T last);

    /** Resets the terminal. Always called, possibly more than once. */
    @Override
    void close();
}

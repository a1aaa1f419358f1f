package dev.rota.cli.command.watch;

import dev.rota.cli.exit.CommandFailure;

/**
 * An output format for a watch.
 *
 * @param <T> what is followed
 */
interface WatchOutput<T> extends AutoCloseable {
    /** It was seen; it may be the same as the last time. */
    void seen(T now);

    /** Time has passed. */
    void quiet();

    /** No coordinator answers; the watch goes on trying. */
    void lost(CommandFailure failure);

    /** A coordinator answers again. */
    void regained();

    /** It has ended, or waits for a person. */
    void concluded(T last);

    /** Puts the terminal right; called in any case, more than once. */
    @Override
    void close();
}

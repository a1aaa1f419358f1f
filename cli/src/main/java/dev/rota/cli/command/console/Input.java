package dev.rota.cli.command.console;

import dev.rota.internal.DaemonThreads;
import java.io.BufferedReader;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Standard input.
 *
 * @param reader its content
 * @param interactive true for a terminal, false for a file or pipe
 */
public record Input(BufferedReader reader, boolean interactive) {
    /** Reads a line; empty at the end of input or if it is unreadable. */
    Optional<String> readLine() throws InterruptedException {
        // A read from a terminal ignores interrupts, so it runs on a thread that can be abandoned.
        FutureTask<Optional<String>> line = new FutureTask<>(() -> Optional.ofNullable(reader.readLine()));
        DaemonThreads.start("rota-input", line);
        try {
            return line.get();
        } catch (ExecutionException e) {
            return Optional.empty();
        }
    }
}

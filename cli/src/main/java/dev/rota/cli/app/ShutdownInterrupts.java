package dev.rota.cli.app;

import dev.rota.cli.command.console.Interrupts;
import dev.rota.cli.exit.ExitCode;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Handles Ctrl-C with a shutdown hook that interrupts the command and waits for its final output. The JVM then exits
 * with code 130.
 */
final class ShutdownInterrupts implements Interrupts {
    /** The longest that the hook delays the exit. */
    private static final Duration LAST_WORD = Duration.ofSeconds(2);

    private final Runtime runtime;

    ShutdownInterrupts(Runtime runtime) {
        this.runtime = runtime;
    }

    @Override
    public ExitCode guard(Supplier<ExitCode> work) {
        Thread worker = Thread.currentThread();
        CountDownLatch done = new CountDownLatch(1);
        Thread hook = new Thread(() -> holdUp(worker, done), "rota-interrupt");
        runtime.addShutdownHook(hook);
        try {
            return work.get();
        } finally {
            done.countDown();
            release(hook);
        }
    }

    private static void holdUp(Thread worker, CountDownLatch done) {
        worker.interrupt();
        try {
            done.await(LAST_WORD.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void release(Thread hook) {
        try {
            runtime.removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, so the hook cannot be removed.
        }
    }
}

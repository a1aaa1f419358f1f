package dev.rota.cli.client;

import java.time.Duration;

/** A monotonic clock and sleep function that tests can replace. */
public interface Pacer {
    /** Time since some fixed moment. */
    Duration uptime();

    /** Waits that long. */
    void sleep(Duration time) throws InterruptedException;
}

package dev.rota.bench.files;

import dev.rota.demo.Http;
import java.io.IOException;
import java.nio.file.FileStore;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Reads from the product's database through its web server, and watches the disk meanwhile. */
final class PollingClient {
    private static final long PAUSE_MS = 25;

    private final FutureTask<Figures> polling;
    private volatile boolean stopping;

    /**
     * What the client has seen.
     *
     * @param outage the longest time between two answers
     * @param leastFreeBytes on the disk
     */
    record Figures(Duration outage, long leastFreeBytes) {}

    /** Starts to poll. */
    PollingClient(String url, FileStore disk) {
        this.polling = new FutureTask<>(() -> poll(url, disk));
        Thread thread = new Thread(polling, "polling-client");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns after the next answer. */
    Figures stop() throws IOException, InterruptedException {
        stopping = true;
        try {
            return polling.get();
        } catch (ExecutionException e) {
            throw new IOException("the client failed: " + e.getCause().getMessage(), e);
        }
    }

    private Figures poll(String url, FileStore disk) throws IOException, InterruptedException {
        long answeredAt = System.nanoTime();
        long longest = 0;
        long leastFree = Long.MAX_VALUE;
        while (true) {
            boolean last = stopping;
            leastFree = Math.min(leastFree, disk.getUnallocatedSpace());
            if (Http.get(url).isPresent()) {
                long now = System.nanoTime();
                longest = Math.max(longest, now - answeredAt);
                answeredAt = now;
            } else if (last) {
                throw new IOException(url + " does not answer after the rollout");
            }
            if (last) {
                return new Figures(Duration.ofNanos(longest), leastFree);
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }
}

package dev.rota.agent.action.api;

import java.time.Duration;
import java.util.Optional;

/** Counts the bytes of one transfer and reports them every two seconds, so a short one reports nothing. Thread-safe. */
public final class ProgressMeter implements AutoCloseable {
    private static final long INTERVAL_MS = 2_000;

    private final Progress progress;
    private final String activity;
    private final long total;
    private final long startedMs;
    private long reportedMs;
    private long transferred;
    private long skipped;
    private boolean closed;

    ProgressMeter(Progress progress, String activity, long total) {
        this.progress = progress;
        this.activity = activity;
        this.total = total;
        this.startedMs = progress.clock().millis();
        this.reportedMs = startedMs;
    }

    /** Counts bytes that were done before this meter started; they do not raise the rate. */
    public synchronized void skip(long bytes) {
        skipped += bytes;
    }

    /** Counts bytes that were just transferred. */
    public synchronized void add(long bytes) {
        transferred += bytes;
        long now = progress.clock().millis();
        if (!closed && now - reportedMs >= INTERVAL_MS) {
            reportedMs = now;
            long done = skipped + transferred;
            // Files may grow while they are read.
            long knownTotal = done > total ? 0 : total;
            double secondsLeft =
                    knownTotal == 0 || transferred <= 0 ? 0 : (now - startedMs) / 1000.0 * (total - done) / transferred;
            Duration left = Duration.ofSeconds((int) Math.ceil(secondsLeft));
            progress.listener().accept(Optional.of(new Progress.Sample(activity, done, knownTotal, left)));
        }
    }

    @Override
    public synchronized void close() {
        if (!closed && reportedMs != startedMs) {
            progress.listener().accept(Optional.empty());
        }
        closed = true;
    }
}

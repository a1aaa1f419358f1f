package dev.rota.demo;

import dev.rota.internal.DaemonThreads;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Samples the serving nodes in the background, and keeps the smallest set. */
public final class ServingMonitor implements AutoCloseable {
    private static final long PAUSE_MS = 100;

    private Set<String> fewest = Set.of();
    private long samples;
    private @Nullable Exception failure;
    private volatile boolean closed;

    public interface Probe {
        /** The nodes that serve now; empty if that is unknown. */
        Optional<Set<String>> serving() throws InterruptedException;
    }

    public ServingMonitor(Probe probe) {
        DaemonThreads.start("serving-monitor", () -> sample(probe));
    }

    /**
     * The nodes of the smallest sample; none if there was no sample.
     *
     * @throws IllegalStateException if sampling broke off
     */
    public synchronized Set<String> fewest() {
        if (failure != null) {
            throw new IllegalStateException("the monitor failed: " + failure, failure);
        }
        return fewest;
    }

    public synchronized long samples() {
        return samples;
    }

    @Override
    public void close() {
        closed = true;
    }

    private void sample(Probe probe) {
        try {
            while (!closed) {
                probe.serving().ifPresent(this::record);
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        } catch (InterruptedException | RuntimeException e) {
            synchronized (this) {
                failure = e;
            }
        }
    }

    private synchronized void record(Set<String> serving) {
        if (samples++ == 0 || serving.size() < fewest.size()) {
            fewest = Set.copyOf(serving);
        }
    }
}

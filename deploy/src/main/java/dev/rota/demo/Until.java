package dev.rota.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Polls an external condition. */
public final class Until {
    private static final long MIN_PAUSE_MS = 50;
    private static final long MAX_PAUSE_MS = 700;
    private static final Duration SETTLED_WITHIN = Duration.ofSeconds(10);

    private Until() {}

    public interface Condition {
        boolean now() throws IOException, InterruptedException;
    }

    /**
     * Returns when the condition holds.
     *
     * @throws IOException naming {@code what} when it does not hold in time
     */
    public static void holds(String what, Duration within, Condition condition)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + within.toNanos();
        while (true) {
            long begin = System.nanoTime();
            if (condition.now()) {
                return;
            }
            long now = System.nanoTime();
            if (now - end > 0) {
                throw new IOException("timed out after " + within.toSeconds() + " s waiting until: " + what);
            }
            // An expensive check must leave the processor to what it waits for.
            long pause = 3 * TimeUnit.NANOSECONDS.toMillis(now - begin);
            TimeUnit.MILLISECONDS.sleep(Math.max(MIN_PAUSE_MS, Math.min(pause, MAX_PAUSE_MS)));
        }
    }

    public interface Problems {
        List<String> now() throws InterruptedException;
    }

    /** The problems that remain after a cluster has had time to settle. */
    public static List<String> settled(Problems problems) throws InterruptedException {
        long end = System.nanoTime() + SETTLED_WITHIN.toNanos();
        List<String> still = problems.now();
        while (!still.isEmpty() && System.nanoTime() - end < 0) {
            TimeUnit.MILLISECONDS.sleep(MIN_PAUSE_MS);
            still = problems.now();
        }
        return still;
    }
}

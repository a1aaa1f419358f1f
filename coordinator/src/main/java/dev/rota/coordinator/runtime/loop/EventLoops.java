package dev.rota.coordinator.runtime.loop;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates single-threaded executors, whose confined state needs no locks. */
public final class EventLoops {
    /** Interval at which the engine checks deadlines. */
    public static final long TICK_MS = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(EventLoops.class);

    private EventLoops() {}

    /** The engine's. */
    public static ScheduledExecutorService engine() {
        return named("rota-engine");
    }

    /** One that ends with the process, and forgets timers that are cancelled. */
    public static ScheduledExecutorService named(String name) {
        ScheduledThreadPoolExecutor one = new ScheduledThreadPoolExecutor(1, r -> {
            Thread t = new Thread(r, name);
            t.setDaemon(true);
            return t;
        });
        one.setRemoveOnCancelPolicy(true);
        return one;
    }

    /** Has a loop do something; nothing after it was shut down. */
    public static void execute(ScheduledExecutorService loop, Runnable task) {
        try {
            loop.execute(guarded(loop, task));
        } catch (RejectedExecutionException e) {
            LOG.debug("task dropped: the event loop is closed", e);
        }
    }

    /** The same task of a loop, whose failure is in the log: a thread pool would keep it to itself. */
    public static Runnable guarded(ScheduledExecutorService loop, Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RejectedExecutionException e) {
                if (!loop.isShutdown()) {
                    throw e;
                }
            } catch (RuntimeException | AssertionError e) {
                LOG.error("unexpected failure in {}", Thread.currentThread().getName(), e);
            }
        };
    }
}

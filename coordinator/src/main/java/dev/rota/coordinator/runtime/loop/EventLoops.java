package dev.rota.coordinator.runtime.loop;

import dev.rota.internal.DaemonThreads;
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

    /** Creates the engine's event loop. */
    public static ScheduledExecutorService engine() {
        return named("rota-engine");
    }

    /** Creates an event loop on a daemon thread. Cancelled timers are removed from its queue. */
    public static ScheduledExecutorService named(String name) {
        ScheduledThreadPoolExecutor one = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory(name));
        one.setRemoveOnCancelPolicy(true);
        return one;
    }

    /** Posts a task to a loop, or drops it if the loop is shut down. */
    public static void execute(ScheduledExecutorService loop, Runnable task) {
        try {
            loop.execute(guarded(loop, task));
        } catch (RejectedExecutionException e) {
            LOG.debug("task dropped: the event loop is closed", e);
        }
    }

    /** Wraps a task to log its failures, which the executor would swallow. */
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

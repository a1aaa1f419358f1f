package dev.rota.agent.action.archive;

import dev.rota.agent.exec.WorkerProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps the worker that has walked a stored tree before the stop for the job during the outage. A new JVM would spend more time on its
 * start and on compiling than on 100,000 files.
 */
final class WaitingWorker {
    /** The rollout may have been paused or aborted. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final AtomicReference<WaitingWorker> CURRENT = new AtomicReference<>();

    private final WorkerProcess process;

    private WaitingWorker(WorkerProcess process) {
        this.process = process;
    }

    static Optional<WorkerProcess> take() {
        return Optional.ofNullable(CURRENT.getAndSet(null))
                .map(waiting -> waiting.process)
                .filter(WorkerProcess::isAlive);
    }

    static void keep(WorkerProcess process) {
        WaitingWorker waiting = new WaitingWorker(process);
        Optional.ofNullable(CURRENT.getAndSet(waiting)).ifPresent(earlier -> earlier.process.kill());
        CompletableFuture.delayedExecutor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (CURRENT.compareAndSet(waiting, null)) {
                        process.kill();
                    }
                });
    }
}

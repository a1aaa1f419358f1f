package dev.rota.coordinator.journal;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Times out pending responses, at most 10% late. A periodic sweep is cheaper than one timer per response. */
final class ResponseTimeouts {
    private static final int LOOKS_IN_LIMIT = 10;

    private final long limitNanos;
    private final Executor later;
    private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean looking = new AtomicBoolean();

    ResponseTimeouts(Duration limit) {
        this.limitNanos = limit.toNanos();
        this.later = CompletableFuture.delayedExecutor(
                Math.max(1, limitNanos / LOOKS_IN_LIMIT), TimeUnit.NANOSECONDS, Runnable::run);
    }

    private record Awaited(CompletableFuture<?> answer, long sinceNanos) {}

    /** Returns the same future, which fails with a {@link TimeoutException} once it is overdue. */
    <T> CompletableFuture<T> bound(CompletableFuture<T> answer) {
        awaited.add(new Awaited(answer, System.nanoTime()));
        lookLater();
        return answer;
    }

    private void lookLater() {
        if (looking.compareAndSet(false, true)) {
            later.execute(this::look);
        }
    }

    private void look() {
        looking.set(false);
        long now = System.nanoTime();
        awaited.removeIf(a -> {
            boolean late = now - a.sinceNanos >= limitNanos;
            return a.answer.isDone() || (late && a.answer.completeExceptionally(new TimeoutException()));
        });
        if (!awaited.isEmpty()) {
            lookLater();
        }
    }
}

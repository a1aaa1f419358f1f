package dev.rota.coordinator.service.stream;

import java.util.concurrent.CompletableFuture;

/** A streamed response in progress. Thread-safe. */
public final class Subscription {
    private final CompletableFuture<?> completion;
    private final Runnable resume;

    public Subscription(CompletableFuture<?> completion, Runnable resume) {
        this.completion = completion;
        this.resume = resume;
    }

    /** Completes after the last message, or fails with a {@link Refusal}. */
    public CompletableFuture<?> completion() {
        return completion;
    }

    /** Signals that the subscriber is ready again. */
    public void resume() {
        resume.run();
    }

    /** Stops following and releases the listeners. */
    public void cancel() {
        completion.cancel(false);
    }
}

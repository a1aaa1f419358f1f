package dev.rota.coordinator.service.stream;

import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.concurrent.CompletableFuture;

/**
 * A request that arrives in pieces. For one thread at a time, which it may block on disk. Call {@link #abort} if the sender gives up or a
 * method throws, and nothing else after that.
 *
 * @param <Q> a piece
 * @param <A> the response
 */
public interface Upload<Q, A> {
    void accept(Q piece) throws Refusal;

    /** Verifies what has arrived and records it. */
    CompletableFuture<A> finish() throws Refusal;

    /** Discards what has arrived. */
    void abort();
}

package dev.rota.coordinator.grpc.transport;

import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutorChooserFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Assigns consecutive connections to the same event loop in blocks. A cluster's agents are queried together, and waking
 * one thread is faster than waking several. Large fleets still use all threads.
 */
final class EventLoopChooser implements EventExecutorChooserFactory {
    /** Connections in a block: more than the agents of most clusters. */
    static final int SIZE = 64;

    @Override
    public EventExecutorChooser newChooser(EventExecutor[] threads) {
        AtomicLong taken = new AtomicLong();
        return () -> threads[(int) (taken.getAndIncrement() / SIZE % threads.length)];
    }
}

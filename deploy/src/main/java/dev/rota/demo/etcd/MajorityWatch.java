package dev.rota.demo.etcd;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the members that accept connections every 25 ms, and keeps the lowest count. */
final class MajorityWatch implements AutoCloseable {
    private static final long EVERY_MS = 25;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong fewest;
    private final ScheduledFuture<?> sampling;

    MajorityWatch(List<Member> members) {
        AtomicLong lowest = new AtomicLong(listening(members));
        fewest = lowest;
        sampling = timer.scheduleWithFixedDelay(
                () -> lowest.accumulateAndGet(listening(members), Math::min), 0, EVERY_MS, TimeUnit.MILLISECONDS);
    }

    long fewest() {
        if (sampling.isDone()) {
            throw new IllegalStateException("the members are no longer watched");
        }
        return fewest.get();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private static long listening(List<Member> members) {
        return members.stream().filter(Member::listens).count();
    }
}

package dev.rota.agent.link;

import dev.rota.wire.agent.v1.Observation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats an unsolicited observation of a healthy product while its fingerprint stays the same. Thread-safe. */
final class IdleObservation {
    /** Bounds the delay for a change that the fingerprint misses, such as a damaged file that a Compose file includes. */
    static final Duration MAX_AGE = Duration.ofHours(1);

    /** A real observation. */
    interface Observer {
        Observation observe() throws InterruptedException, ExecutionException;
    }

    private record Kept(Observation seen, String fingerprint, long generation, long nanos) {}

    private final LongSupplier nanos;
    private final AtomicLong generation = new AtomicLong();
    private volatile @Nullable Kept kept;

    IdleObservation(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Discards the kept observation, and one that is being made. */
    void forget() {
        generation.incrementAndGet();
    }

    /** {@code fingerprint} is empty if it is unknown. */
    Observation get(Supplier<Optional<String>> fingerprint, Observer observer)
            throws InterruptedException, ExecutionException {
        long begun = generation.get();
        long now = nanos.getAsLong();
        Optional<String> before = fingerprint.get();
        Kept last = kept;
        if (last != null
                && last.generation() == begun
                && before.equals(Optional.of(last.fingerprint()))
                && now - last.nanos() < MAX_AGE.toNanos()) {
            return last.seen();
        }
        kept = null;
        Observation seen = observer.observe();
        if (seen.getHealthy()
                && seen.getProblemsCount() == 0
                && before.isPresent()
                && before.equals(fingerprint.get())) {
            kept = new Kept(seen, before.get(), begun, now);
        }
        return seen;
    }
}

package dev.rota.coordinator.runtime.audit;

import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.runtime.loop.Futures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the events of finished requests until the leader has committed them. One batch is in flight at a time, and is sent again
 * until it succeeds. Thread-safe.
 */
final class AuditOutbox {
    /** Events per journal record. A record may have 4 MB, and an event has less than 5 kB. */
    static final int BATCH = 250;

    private static final int CAPACITY = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(AuditOutbox.class);

    private final Function<List<AuditEvent>, CompletableFuture<?>> sender;
    private final Map<String, AuditEvent> waiting = new LinkedHashMap<>();
    private List<AuditEvent> batch = List.of();
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private @Nullable CompletableFuture<Void> following;

    AuditOutbox(Function<List<AuditEvent>, CompletableFuture<?>> sender) {
        this.sender = sender;
    }

    /** Whether the remaining room must be left to changes. */
    synchronized boolean crowded() {
        return waiting.size() >= CAPACITY / 2;
    }

    synchronized void add(AuditEvent event) {
        if (waiting.size() < CAPACITY || waiting.containsKey(event.key())) {
            waiting.merge(event.key(), event, AuditEvent::merged);
        } else if (!event.outcome().rejected()) {
            LOG.warn(
                    "{} is missing from the audit log: {} events are waiting",
                    event.request().action(),
                    CAPACITY);
        }
    }

    /** Completes normally once everything added so far was sent, or sending has failed. */
    CompletableFuture<Void> flush() {
        CompletableFuture<Void> round = new CompletableFuture<>();
        CompletableFuture<Void> previous;
        synchronized (this) {
            if (following != null) {
                return following;
            }
            previous = running;
            following = round;
        }
        var unused = previous.thenCompose(done -> send(begin(round))).whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.debug("audit events are waiting for the journal: {}", Futures.reason(failure));
            }
            round.complete(null);
        });
        return round;
    }

    /** Returns the number of batches that hold everything added so far. */
    private synchronized int begin(CompletableFuture<Void> round) {
        running = round;
        following = null;
        return (batch.isEmpty() ? 0 : 1) + (waiting.size() + BATCH - 1) / BATCH;
    }

    private CompletableFuture<Void> send(int batches) {
        if (batches == 0) {
            return CompletableFuture.completedFuture(null);
        }
        return sender.apply(nextBatch()).thenCompose(done -> {
            sent();
            return send(batches - 1);
        });
    }

    private synchronized List<AuditEvent> nextBatch() {
        if (batch.isEmpty()) {
            batch = waiting.values().stream().limit(BATCH).toList();
            batch.forEach(event -> waiting.remove(event.key()));
        }
        return batch;
    }

    private synchronized void sent() {
        batch = List.of();
    }
}

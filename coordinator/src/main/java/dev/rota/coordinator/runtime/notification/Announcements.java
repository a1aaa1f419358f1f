package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.Proposer;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Journals messages for the notification targets, so that they survive a change of leader. Thread-safe. */
public final class Announcements {
    private static final Logger LOG = LoggerFactory.getLogger(Announcements.class);

    private final Proposer proposer;
    private final Clock clock;

    public Announcements(Proposer proposer, Clock clock) {
        this.proposer = proposer;
        this.clock = clock;
    }

    /** Announces a text once per request id; an empty {@code cluster} means all. Completes on commit or fails with a {@code Refusal}. */
    public CompletableFuture<Void> announce(String requestId, String cluster, String text) {
        return proposer.submit(() -> proposer.propose(new Entry.Announced(requestId, cluster, text, clock.now())))
                .thenRun(() -> LOG.info("announcement{}: {}", cluster.isEmpty() ? "" : " for " + cluster, text));
    }
}

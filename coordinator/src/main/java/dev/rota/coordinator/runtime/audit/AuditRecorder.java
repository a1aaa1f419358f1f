package dev.rota.coordinator.runtime.audit;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.domain.audit.AuditLog;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.audit.AuditPeers;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit events to the journal. Thread-safe.
 *
 * <p>A request is open from {@link #begin} to {@link #finish}. Before a transaction proposes an entry, {@link #before} proposes all open
 * requests with an unknown outcome. The journal applies a record only on top of its predecessor, so no change commits without its trace,
 * and no request waits for the audit log. The outcome follows later, from whichever coordinator served the request.
 */
public final class AuditRecorder implements Proposer.Interceptor {
    /** Bounds what callers without privileges can add to the journal ahead of someone else's change. */
    private static final int MAX_OPEN = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(AuditRecorder.class);

    private final Proposer proposer;
    private final CoordinatorMembers members;
    private final AuditPeers peers;
    private final Clock clock;
    private final AuditOutbox outbox = new AuditOutbox(this::send);

    /** The open requests by attempt. Guarded by this, like the next two fields. */
    private final Map<Long, AuditEvent> open = new LinkedHashMap<>();

    /** The open attempts that may be in the journal. */
    private final Set<Long> proposed = new HashSet<>();

    private final RejectionBudget budget = new RejectionBudget();

    /** Whether the entry being proposed is the recorder's own. Confined to the event loop. */
    private boolean writing;

    public AuditRecorder(Proposer proposer, CoordinatorMembers members, AuditPeers peers, Clock clock) {
        this.proposer = proposer;
        this.members = members;
        this.peers = peers;
        this.clock = clock;
    }

    /** The event of a request that arrives now. */
    public AuditEvent event(String actor, String role, String source, AuditEvent.Request request) {
        AuditEvent.Origin origin = new AuditEvent.Origin(actor, role, source, members.own());
        long attempt = ThreadLocalRandom.current().nextLong();
        Instant now = clock.now().truncatedTo(ChronoUnit.MICROS);
        return new AuditEvent(
                AuditKeys.of(origin, request, attempt),
                attempt,
                0,
                now,
                now,
                1,
                origin,
                request,
                AuditEvent.Target.NONE,
                AuditEvent.Result.PENDING);
    }

    /**
     * Opens a request before its handler runs.
     *
     * @throws Refusal if too many are open and the caller has no privileges
     */
    public void begin(AuditEvent event) throws Refusal {
        boolean early;
        synchronized (this) {
            if (open.size() >= MAX_OPEN && !event.origin().privileged()) {
                throw new Refusal(Refusal.Kind.UNAVAILABLE, "too many requests are in progress; try again");
            }
            open.put(event.attempt(), event);
            early = event.origin().privileged() && !budget.exhausted(event);
        }
        // Some changes, such as a step-down, propose no entry, but their checks wait for this one. If it fails, they
        // proceed.
        if (early && members.leads()) {
            var unused = proposer.submit(() -> proposeOpen(e -> e.attempt() == event.attempt()));
        }
    }

    /** Proposes the trace of a change that the running transaction is about to make without a request. */
    void announce(AuditEvent event) throws Refusal {
        propose(List.of(event));
    }

    synchronized boolean isOpen(String requestId) {
        return !requestId.isEmpty()
                && open.values().stream().anyMatch(e -> e.request().id().equals(requestId));
    }

    /** Records the outcome of a request, which need not have been opened. */
    public void finish(AuditEvent event) {
        AuditEvent ended = event;
        boolean detailed = true;
        synchronized (this) {
            open.remove(event.attempt());
            boolean inJournal = proposed.remove(event.attempt());
            if (!inJournal && event.outcome() == AuditEvent.Outcome.UNKNOWN) {
                if (RefusalCode.NOT_LEADER.matches(event.result().code())) {
                    return;
                }
                if (!event.origin().privileged()) {
                    // Nothing was proposed while it was open, so it changed nothing.
                    AuditEvent.Result end = event.result();
                    ended = event.ended(
                            event.target(),
                            new AuditEvent.Result(AuditEvent.Outcome.REFUSED, end.code(), end.detail()));
                }
            }
            if (ended.outcome().rejected()) {
                detailed = !outbox.crowded() && budget.spend(ended);
                if (!inJournal && !detailed) {
                    ended = budget.overflow(ended);
                } else if (!inJournal && ended.request().id().isEmpty()) {
                    ended = ended.withKey(AuditKeys.ofRepeats(ended));
                }
            }
            outbox.add(ended);
        }
        if (detailed) {
            log(ended);
        }
        // Rejections wait for the periodic flush, so that a flood of them costs few records.
        if (!ended.outcome().rejected()) {
            var unused = outbox.flush();
        }
    }

    private static void log(AuditEvent e) {
        LOG.info(
                "audit: {} {} by {} ({}) from {}: {}{}",
                e.request().action(),
                e.outcome().label(),
                e.origin().actor().isEmpty() ? "-" : e.origin().actor(),
                e.origin().role(),
                e.origin().source(),
                e.request().summary(),
                e.target().planId().isEmpty() ? "" : " [plan " + e.target().planId() + "]");
    }

    /** Sends the waiting events. Completes normally even if that fails; the next call tries again. */
    public CompletableFuture<Void> flush() {
        return outbox.flush();
    }

    /** Commits the events of another coordinator. Fails with a {@link Refusal} unless this one leads. */
    public CompletableFuture<?> commit(List<AuditEvent> events) {
        return proposer.submit(() -> propose(events));
    }

    private CompletableFuture<?> send(List<AuditEvent> events) {
        String leader = members.leaderName();
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(new JournalException("there is no leader"));
        }
        return members.leads() ? commit(events) : peers.forward(leader, events);
    }

    @Override
    public Entry before(Entry entry) throws Refusal {
        if (writing) {
            return entry;
        }
        proposeOpen(e -> true);
        if (entry instanceof Entry.RegistryChanged change) {
            // Its registry was derived before the open requests were added.
            AuditLog log = proposer.visibleState().registry().audit();
            return new Entry.RegistryChanged(
                    change.requestId(), change.subject(), change.registry().withAudit(log));
        }
        return entry;
    }

    private boolean proposeOpen(Predicate<AuditEvent> chosen) throws Refusal {
        List<AuditEvent> events;
        synchronized (this) {
            events = open.values().stream().filter(chosen).toList();
            events.forEach(e -> proposed.add(e.attempt()));
        }
        return propose(events);
    }

    /** Returns whether the log has changed. */
    private boolean propose(List<AuditEvent> events) throws Refusal {
        boolean changed = false;
        for (List<AuditEvent> batch : Lists.partition(events, AuditOutbox.BATCH)) {
            Registry registry = proposer.visibleState().registry();
            Optional<AuditLog> log = registry.audit().with(batch);
            if (log.isPresent()) {
                writing = true;
                try {
                    proposer.propose(new Entry.RegistryChanged("", "", registry.withAudit(log.get())));
                } finally {
                    writing = false;
                }
                changed = true;
            }
        }
        return changed;
    }
}

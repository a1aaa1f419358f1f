package dev.rota.coordinator.runtime.access;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes the replicated {@link Access}, and records the certificates that callers present. Thread-safe. */
public final class AccessRecords {
    private static final Logger LOG = LoggerFactory.getLogger(AccessRecords.class);

    private final StateReader state;
    private final Proposer proposer;
    private final CoordinatorMembers members;
    private final Map<Principal, KnownCertificate> seen = new ConcurrentHashMap<>();
    private final AtomicBoolean recording = new AtomicBoolean();

    public AccessRecords(StateReader state, Proposer proposer, CoordinatorMembers members) {
        this.state = state;
        this.proposer = proposer;
        this.members = members;
    }

    public Access get() {
        return state.get().registry().access();
    }

    /** When the coordinator was restored or recovered; empty once the hold that follows is released. */
    public Optional<Instant> recoveredAt() {
        return state.get()
                .calendar()
                .globalPause()
                .filter(GlobalPause::followsRecovery)
                .map(GlobalPause::at);
    }

    /** Runs a transaction, in which {@link #put} may be called. */
    public <T> CompletableFuture<T> transaction(Futures.Refusable<T> body) {
        return proposer.submit(body);
    }

    /** Adds a change to the running transaction, unless the request is a duplicate. */
    public void put(String requestId, Access changed) throws Refusal {
        var unused = proposer.propose(
                new Entry.RegistryChanged(requestId, "", state.get().registry().withAccess(changed)));
    }

    /** Adds a coordinator's address for agents and operators to the running transaction. */
    public void declare(String coordinator, String address) throws Refusal {
        var unused = proposer.propose(new Entry.CoordinatorDeclared("", coordinator, address));
    }

    /** Whether the request has already been applied. */
    public boolean isRepeated(String requestId) {
        return state.get().requests().containsKey(requestId);
    }

    /** Notes a verified certificate. This is how Rota learns of those that were issued offline. */
    public void observe(KnownCertificate certificate) {
        if (get().isNew(certificate)) {
            seen.merge(
                    certificate.principal(), certificate, (a, b) -> b.issuedAt().isAfter(a.issuedAt()) ? b : a);
        }
    }

    /** The state with the certificates that were observed and are not journaled yet. */
    public Access withObserved() {
        Access access = get();
        for (KnownCertificate certificate : seen.values()) {
            access = access.isNew(certificate) ? access.with(certificate) : access;
        }
        return access;
    }

    /** Journals the observed certificates in one record, if this coordinator leads. */
    public void recordObserved() {
        seen.values().removeIf(certificate -> !get().isNew(certificate));
        if (seen.isEmpty() || !members.leads() || !recording.compareAndSet(false, true)) {

            return;
        }
        var unused = transaction(() -> {
                    put("", withObserved());
                    return true;
                })
                .whenComplete((done, failure) -> {
                    recording.set(false);
                    if (failure != null) {
                        LOG.debug("certificates will be recorded later: {}", Futures.reason(failure));
                    }
                });
    }
}

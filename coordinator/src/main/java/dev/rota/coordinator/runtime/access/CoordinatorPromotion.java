package dev.rota.coordinator.runtime.access;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.JoinToken;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.quorum.MemberChanges;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a coordinator that has used a join token a voter, once it has caught up. Its token records that this is still to be done, so that
 * any leader can do it, and none does it a second time.
 */
public final class CoordinatorPromotion {
    /** The role in a coordinator's token until its holder votes. */
    public static final String PENDING = Journal.Role.LEARNER.label();

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorPromotion.class);
    private static final String DONE = "voter";
    /** A running rollout keeps even a current member a few records behind. */
    private static final long MAX_BEHIND = 10;

    private final AccessRecords records;
    private final CoordinatorMembers members;
    private final MemberChanges changes;
    private final AtomicBoolean busy = new AtomicBoolean();

    public CoordinatorPromotion(AccessRecords records, CoordinatorMembers members, MemberChanges changes) {
        this.records = records;
        this.members = members;
        this.changes = changes;
    }

    /** Promotes at most one coordinator, without waiting. */
    public void poll() {
        Optional<String> ready = records.get().tokens().values().stream()
                .filter(CoordinatorPromotion::isPending)
                .map(token -> token.principal().name())
                .filter(this::isReady)
                .findFirst();
        if (ready.isEmpty() || !busy.compareAndSet(false, true)) {
            return;
        }
        String name = ready.get();
        var unused = changes.add(name)
                .thenCompose(added -> records.transaction(() -> complete(name)))
                .whenComplete((done, failure) -> {
                    busy.set(false);
                    if (failure != null) {
                        LOG.warn("coordinator {} is not a voter yet: {}", name, Futures.reason(failure));
                    }
                });
    }

    private static boolean isPending(JoinToken token) {
        return token.principal().kind() == Principal.Kind.COORDINATOR
                && token.used()
                && token.role().equals(PENDING);
    }

    /** A description proves that the address for agents works too. */
    private boolean isReady(String name) {
        if (!members.leads() || !members.isDeclared(name)) {
            return false;
        }
        return members.find(name)
                .filter(member -> member.role() != Journal.Role.LEARNER
                        || (member.behind().orElse(Long.MAX_VALUE) <= MAX_BEHIND
                                && members.description(name).isPresent()))
                .isPresent();
    }

    private boolean complete(String name) throws Refusal {
        Access access = records.get();
        for (JoinToken token : records.get().tokens().values()) {
            if (isPending(token) && token.principal().name().equals(name)) {
                access = access.with(token.withRole(DONE));
            }
        }
        records.put("", access);
        return true;
    }
}

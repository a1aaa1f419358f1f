package dev.rota.coordinator.runtime.quorum;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.Journal.Member;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.NotLeaderException;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Adds and removes coordinators, and makes the leader step down. Thread-safe. */
public final class MemberChanges {
    /** Longest wait for a change to be committed; beyond it the outcome is unknown. */
    private static final long LIMIT_SECONDS = 15;

    private final StateReader state;
    private final Proposer proposer;
    private final CoordinatorMembers members;
    private final Journal journal;

    public MemberChanges(StateReader state, Proposer proposer, CoordinatorMembers members, Journal journal) {
        this.state = state;
        this.proposer = proposer;
        this.members = members;
        this.journal = journal;
    }

    /** Makes a connected coordinator a voter. Does nothing if it already is one. */
    public CompletableFuture<Boolean> add(String name) {
        return proposer.prepare(Optional::empty, () -> {
            Optional<Refusal> incompatible = members.incompatibility(name);
            if (incompatible.isPresent()) {
                throw incompatible.get();
            }
            Optional<Member> member = members.find(name);
            if (member.isEmpty() || !member.get().connected()) {
                throw new Refusal(
                        member.isEmpty() ? Kind.NOT_FOUND : Kind.REFUSED,
                        RefusalCode.NOT_CONNECTED,
                        "coordinator '" + name + "' is not connected; join it with 'rota tokens create --coordinator "
                                + name
                                + "', or list all coordinators in every configuration and restart them; connected: "
                                + names(connected()));
            }
            return () -> bounded(journal.addMember(name));
        });
    }

    /** Removes a voter, provided that a majority remains. */
    public CompletableFuture<Boolean> remove(String requestId, String name) {
        return proposer.prepare(
                () -> Optional.ofNullable(state.get().requests().get(requestId)).map(subject -> true), () -> {
                    // A coordinator that has used its token and never started has only an address.
                    if (members.find(name).isEmpty() && !members.isDeclared(name)) {
                        throw new Refusal(
                                Kind.NOT_FOUND,
                                RefusalCode.NO_COORDINATOR,
                                "there is no coordinator '" + name + "'; known coordinators: "
                                        + names(journal.members()));
                    }
                    dispensable(name);
                    return () -> bounded(journal.removeMember(name))
                            .thenCompose(done -> proposer.submit(() -> {
                                // Remembers the request and forgets the address.
                                proposer.propose(new Entry.CoordinatorDeclared(requestId, name, ""));
                                return true;
                            }));
                });
    }

    /** Steps down as the leader of that term. Completes with false if the term had already ended. */
    public CompletableFuture<Boolean> stepDown(long term) {
        return proposer.prepare(() -> journal.term() == term ? Optional.empty() : Optional.of(false), () -> {
            List<Member> others = members.voters().stream()
                    .filter(m -> m.connected() && !m.name().equals(members.own()))
                    .toList();
            if (others.isEmpty()) {
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.NO_SUCCESSOR,
                        "no other voting coordinator is connected to take over from " + members.own());
            }
            return () -> bounded(journal.stepDown()).thenApply(done -> false);
        });
    }

    private void dispensable(String name) throws Refusal {
        List<Member> left =
                members.voters().stream().filter(m -> !m.name().equals(name)).toList();
        if (left.isEmpty()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.LAST_COORDINATOR,
                    name + " is the last coordinator and cannot be removed");
        }
        if (name.equals(members.own())) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.LEADS,
                    name + " is the leader; transfer the leadership first: rota coordinators step-down");
        }
        List<Member> reachable = left.stream().filter(Member::connected).toList();
        int needed = left.size() / 2 + 1;
        if (reachable.size() < needed) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NO_MAJORITY_LEFT,
                    "without " + name + " there would be " + left.size() + " coordinators, of which " + needed
                            + " must be reachable and " + reachable.size()
                            + (reachable.size() == 1 ? " is" : " are") + " (" + names(reachable)
                            + "); reconnect another one first");
        }
    }

    private CompletableFuture<Boolean> bounded(CompletionStage<Void> change) {
        return change.thenApply(done -> true)
                .toCompletableFuture()
                .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusal(failure)));
    }

    private Refusal refusal(Throwable failure) {
        Throwable cause = Futures.cause(failure);
        if (cause instanceof NotLeaderException e) {
            return members.notLeader(e);
        }
        if (cause instanceof JournalException e) {
            return new Refusal(
                    e.outcomeUnknown() ? Kind.UNAVAILABLE : Kind.REFUSED,
                    RefusalCode.JOURNAL,
                    String.valueOf(e.getMessage()));
        }
        return new Refusal(
                Kind.UNAVAILABLE,
                RefusalCode.JOURNAL,
                "the change was not confirmed within " + LIMIT_SECONDS
                        + " s and may still take effect; check with 'rota coordinators list'");
    }

    private List<Member> connected() {
        return journal.members().stream().filter(Member::connected).toList();
    }

    private static String names(List<Member> members) {
        return members.stream().map(Member::name).collect(Collectors.joining(", "));
    }
}

package dev.rota.coordinator.sim;

import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.NotLeaderException;
import dev.rota.coordinator.security.Role;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The journal of one life of a coordinator. Appends are decided a little later, in their order. */
final class SimJournal implements Journal {
    private static final int AT_ONCE_PERCENT = 60;
    private static final int LONGEST_MS = 400;
    /** How long an append is waited for whose answer never comes. */
    private static final int TIMEOUT_MS = 10_000;

    private final Cluster cluster;
    private final dev.rota.coordinator.sim.Member member;
    private final Schedule schedule;
    private final Surroundings around;
    private final Deque<Append> undecided = new ArrayDeque<>();

    /** The process an append is made in, and what happens to it besides what the journal does. */
    interface Surroundings {
        /** Appends by {@link Cluster#append}, before or after something else goes wrong. */
        long append(byte[] entry) throws JournalException;

        /** Has the process do something after a while, unless it is dead by then. */
        void later(long ms, Runnable task);
    }

    SimJournal(Cluster cluster, dev.rota.coordinator.sim.Member member, Schedule schedule, Surroundings around) {
        this.cluster = cluster;
        this.member = member;
        this.schedule = schedule;
        this.around = around;
    }

    private static final class Append {
        private final byte[] entry;
        private final CompletableFuture<Long> index;

        Append(byte[] entry, CompletableFuture<Long> index) {
            this.entry = entry;
            this.index = index;
        }
    }

    @Override
    public void start(Listener listener) {
        member.listener = Optional.of(listener);
        member.restore();
        cluster.deliver(member);
    }

    @Override
    public CompletionStage<Long> append(byte[] entry) {
        if (!member.leads) {
            return CompletableFuture.failedFuture(new NotLeaderException(member.leader));
        }
        Append append = new Append(entry, new CompletableFuture<>());
        undecided.add(append);
        around.later(schedule.chance(AT_ONCE_PERCENT) ? 0 : schedule.random(LONGEST_MS), () -> {
            while (undecided.contains(append)) {
                decide();
            }
        });
        return append.index;
    }

    /** Decides the oldest append. One that cannot be decided is given up after a while. */
    private void decide() {
        Append append = undecided.remove();
        try {
            append.index.complete(around.append(append.entry));
        } catch (JournalException e) {
            if (!e.outcomeUnknown()) {
                append.index.completeExceptionally(e);
            } else {
                around.later(TIMEOUT_MS, () -> append.index.completeExceptionally(e));
            }
        }
    }

    @Override
    public boolean leader() {
        return member.leads;
    }

    /** While the process is stopped: what its journal will know by the time the rest of the loop's task is carried out. */
    @Override
    public long term() {
        return member.frozen ? cluster.nextTerm() : member.term;
    }

    @Override
    public String leaderName() {
        return member.leader;
    }

    @Override
    public long committedIndex() {
        return member.committed;
    }

    /** Confirmed or not at once: how long it takes makes no difference to what may be done then. */
    @Override
    public CompletionStage<Void> barrier() {
        try {
            cluster.confirm(member);
            return CompletableFuture.completedFuture(null);
        } catch (JournalException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public List<Member> members() {
        return cluster.names().stream()
                .map(name -> new Member(
                        name, name.equals(leaderName()) ? Role.LEADER : Role.FOLLOWER, true, OptionalLong.empty()))
                .toList();
    }

    @Override
    public CompletionStage<Void> addMember(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> removeMember(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> stepDown() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        member.listener = Optional.empty();
    }
}

package dev.rota.coordinator.port;

import dev.rota.contract.text.Labelled;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * The ordered, durable log of everything the coordinator has decided.
 *
 * <p>An entry is <em>committed</em> once it can no longer be lost. Committed entries reach the listener one at a time, in the
 * order of their indices, each exactly once per start; the indices rise but need not be consecutive.
 */
public interface Journal extends AutoCloseable {
    /**
     * Joins the cluster, replays all committed entries to the listener, and then delivers new ones as they are committed.
     *
     * <p>Blocks for a bounded time until the replay is done and this member's role is known.
     *
     * @throws JournalException when the journal cannot be opened, is in use by another process, is damaged, or the role is not known in
     *     time; the journal is closed then
     */
    void start(Listener listener) throws JournalException;

    /**
     * Appends an entry. Several may be in progress; they are committed in the order of the calls.
     *
     * @param entry kept by the journal; the caller must not change it any more
     * @return completes with the entry's index once the entry is durable, committed and handed to the listener. Fails with
     *     {@link NotLeaderException} (not appended) or {@link JournalException}; after {@link JournalException#outcomeUnknown()}
     *     the entry may still be committed, now or at a later start
     */
    CompletionStage<Long> append(byte[] entry);

    /** Why this leader's appends are refused for lack of space, if they are. */
    default Optional<String> full() {
        return Optional.empty();
    }

    /** Whether this member may append. */
    boolean leader();

    /** The current term; rises with every change of the leader and with every restart. 0 before the first election. */
    long term();

    /** Name of the current leader; empty while there is none. */
    String leaderName();

    /** Index of the last entry that is known to be committed; 0 when there is none. */
    long committedIndex();

    /**
     * Ensures that a read of the state includes everything that any leader committed before this call.
     *
     * @return completes once the state is current; fails with {@link NotLeaderException} when this member does not lead, and with {@link
     *     JournalException} when no majority confirms in time that it still does
     */
    CompletionStage<Void> barrier();

    /** The committed voters, ordered by name, followed by the learners. */
    List<Member> members();

    /**
     * Promotes a learner to a voter. Does nothing if it already is one.
     *
     * @return completes once that is committed; fails as {@link #append} does, and when the member is not connected
     */
    CompletionStage<Void> addMember(String name);

    /**
     * Removes a voter. Does nothing if the member is not a voter. A leader that removes itself steps down.
     *
     * @return completes once that is committed; fails as {@link #append} does, and when it is the last member
     */
    CompletionStage<Void> removeMember(String name);

    /**
     * Gives the leadership to another member.
     *
     * @return completes once this member does not lead any more; fails when it does not lead or is alone
     */
    CompletionStage<Void> stepDown();

    /**
     * A member, as this one sees it.
     *
     * @param connected whether it can be reached; always true for this member itself
     * @param behind how many entries it has not confirmed yet; empty unless this member leads and the other is connected
     */
    record Member(String name, Role role, boolean connected, OptionalLong behind) {}

    enum Role implements Labelled {
        LEADER,
        FOLLOWER,
        /** Replicates the journal but does not vote. */
        LEARNER
    }

    /** Stops the journal without losing anything that a later start needs. Outstanding appends fail. Idempotent. */
    @Override
    void close();

    /** Receives the journal's events. Never called by two threads at once; must not block for long. */
    interface Listener {
        /** An entry is committed. Called in the order of the indices, during the replay as well. */
        void committed(long index, byte[] entry);

        /** The state after the last entry that was handed over, as bytes that {@link #restore} understands. */
        byte[] snapshot();

        /** Replaces the state by one that {@link #snapshot} of any member has written; later entries follow. */
        void restore(byte[] snapshot);

        /** This member has become the leader of {@code term}, or is not (or no longer) the leader. */
        void leadership(boolean leader, long term);

        /** The journal has stopped permanently and commits nothing more. Called at most once. */
        void halted(Throwable cause);
    }
}

package dev.rota.coordinator.journal.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/** The leader's view of a follower's replication progress. */
final class FollowerProgress {
    /**
     * The limit of unacknowledged bytes, which one message may exceed. They must fit into the connection buffers of a hung member, because
     * a blocked write would delay messages to the others.
     */
    private static final long MAX_UNANSWERED_BYTES = 1 << 20;

    /** The factor by which a snapshot's reply timeout exceeds that of records. */
    private static final int SNAPSHOT_PATIENCE = 50;

    private record Sent(long last, long bytes) {}

    private final Deque<Sent> unanswered = new ArrayDeque<>();
    private long unansweredBytes;
    private long match;
    private long next;
    private long committed;
    private boolean certain;
    private boolean asked;
    private boolean installing;
    private long sentNanos;

    /** Starts with a guess of the next index and no known match. */
    FollowerProgress(long next) {
        this.next = next;
    }

    /** The highest index at which the follower's log is known to match the leader's. */
    long match() {
        return match;
    }

    /** The record to send next. */
    long next() {
        return next;
    }

    /** The follower's commit index. */
    long committed() {
        return committed;
    }

    /** Whether a message may be sent now. Until the match point is known, only one probe is in flight. */
    boolean ready() {
        return certain ? unansweredBytes < MAX_UNANSWERED_BYTES : !asked;
    }

    /** Whether the last reply confirmed that the logs match up to the next record. Otherwise an empty append is sent as a probe. */
    boolean certain() {
        return certain;
    }

    /** Whether a reply to the last message is overdue. */
    boolean silent(long nowNanos, long forNanos) {
        return nowNanos - sentNanos >= (installing ? SNAPSHOT_PATIENCE * forNanos : forNanos);
    }

    void installing(long nowNanos) {
        uncertain();
        asked = true;
        installing = true;
        sentNanos = nowNanos;
    }

    /** Notes that records up to {@code last} were sent. */
    void sent(long last, long bytes, long nowNanos) {
        asked = true;
        sentNanos = nowNanos;
        if (certain) {
            next = Math.max(next, last + 1);
            unanswered.add(new Sent(last, bytes));
            unansweredBytes += bytes;
        }
    }

    /** Handles an acknowledgement up to {@code index}. */
    void matches(long index, long itsCommitted) {
        match = Math.max(match, index);
        for (Sent oldest = unanswered.peek(); oldest != null && oldest.last() <= match; oldest = unanswered.peek()) {
            unansweredBytes -= unanswered.remove().bytes();
        }
        next = Math.max(next, match + 1);
        committed = Math.max(committed, itsCommitted);
        certain = true;
        asked = false;
        installing = false;
    }

    /** Handles a rejected append: the logs diverge earlier, and {@code behind} is the follower's hint. */
    void parts(long behind, long itsCommitted) {
        next = Math.max(match + 1, Math.min(next, behind + 1));
        committed = Math.max(committed, itsCommitted);
        uncertain();
        asked = false;
    }

    /** Handles a reply timeout: the messages in flight may be lost. */
    void again() {
        if (certain) {
            next = match + 1;
        }
        uncertain();
        asked = false;
    }

    private void uncertain() {
        certain = false;
        installing = false;
        unanswered.clear();
        unansweredBytes = 0;
    }
}

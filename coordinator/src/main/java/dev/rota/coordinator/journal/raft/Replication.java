package dev.rota.coordinator.journal.raft;

import dev.rota.coordinator.journal.storage.DamagedJournalException;
import dev.rota.coordinator.journal.storage.LogRecord;
import dev.rota.coordinator.journal.storage.RecordLog;
import dev.rota.coordinator.journal.storage.Snapshot;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raft log replication (Ongaro, dissertation, sections 3.5 and 3.6), without elections, networking or clocks. Handles
 * only messages of the current term. Not thread-safe.
 *
 * <p>Progress depends only on the matching index in an append response, never on the length of the follower's log.
 */
public final class Replication {
    private static final Logger LOG = LoggerFactory.getLogger(Replication.class);
    /** The maximum number of records in one message. */
    private static final int MAX_RECORDS = 4000;
    /** The maximum size of the records in one message. A single record may exceed it. */
    private static final long MAX_BYTES = 1 << 20;

    /** A new commit index is sent with the next records, or alone after the resend interval divided by this. */
    private static final int NOTICE_PART = 30;

    /** Callbacks to the member that owns the log. */
    public interface Member {
        /** The voters of the latest roster in this member's log. */
        Collection<String> voters();

        /** Whether the peer connected under this name is the voter, and not a new incarnation with an empty directory. */
        boolean confirms(String voter);

        /** Hands a message to the network. */
        void send(String to, Rpc message);

        /** Called in order for each record added to this member's log, committed or not. */
        void appended(long index, LogRecord record) throws IOException;

        /** Called when the log is truncated from this index on. None of the removed records was committed. */
        void cut(long index);

        /** Called once for each committed record, in order. */
        void apply(long index, LogRecord record) throws IOException;

        /** Replaces the state with the snapshot's. No records follow it in the log. */
        void restore(Snapshot snapshot) throws IOException;
    }

    private final String name;
    private final RecordLog log;
    private final Member member;
    private final long resendNanos;
    private final Map<String, FollowerProgress> others = new TreeMap<>();
    private boolean leading;
    private long term;
    private long committed;

    /**
     * Starts from the existing log without applying anything.
     *
     * @param resendNanos the reply timeout after which a message is resent
     */
    public Replication(String name, RecordLog log, Member member, long resendNanos) {
        this.name = name;
        this.log = log;
        this.member = member;
        this.resendNanos = resendNanos;
        this.committed = log.snapshotIndex();
    }

    /** Applies the records known to be committed before this start. */
    public void replay() throws IOException {
        if (log.snapshot().isPresent()) {
            member.restore(log.snapshot().get());
        }
        for (long index = log.snapshotIndex() + 1; index <= log.last(); index++) {
            member.appended(index, log.read(index));
        }
        commit(log.committed());
    }

    /** Becomes the leader of the term. */
    public void lead(long newTerm, Set<String> connected) {
        leading = true;
        term = newTerm;
        others.clear();
        connected(connected);
    }

    /** Becomes a follower. */
    public void follow() {
        leading = false;
        others.clear();
    }

    /** Sets the reachable members, excluding this one. */
    public void connected(Set<String> names) {
        if (leading) {
            others.keySet().retainAll(names);
            names.forEach(n -> others.computeIfAbsent(n, k -> new FollowerProgress(log.last() + 1)));
        }
    }

    public boolean leading() {
        return leading;
    }

    /** The index up to which all records are committed and applied. */
    public long committed() {
        return committed;
    }

    /** The number of records that a member has not acknowledged; -1 if it is not connected or this member does not lead. */
    public long behind(String other) {
        FollowerProgress p = others.get(other);
        return p == null ? -1 : log.last() - p.match();
    }

    /** Whether a follower lacks records or the current commit index. */
    public boolean owes() {
        return others.values().stream().anyMatch(p -> p.match() < log.last() || p.committed() < committed);
    }

    /** Appends and replicates new records as leader, and returns the index of the first. */
    public long propose(List<byte[]> payloads, long nowNanos) throws IOException {
        if (!leading) {
            throw new IllegalStateException("only a leader proposes");
        }
        List<LogRecord> records =
                payloads.stream().map(p -> new LogRecord(term, p)).toList();
        long first = log.last() + 1;
        long previousTerm = log.lastTerm();
        for (Map.Entry<String, FollowerProgress> other : others.entrySet()) {
            FollowerProgress p = other.getValue();
            boolean straight = p.certain() && p.ready() && p.next() == first && records.size() <= MAX_RECORDS;
            if (straight) {
                // Send in parallel with the local disk write.
                member.send(other.getKey(), new Rpc.Append(term, first - 1, previousTerm, committed, records));
                p.sent(first + records.size() - 1, bytes(records), nowNanos);
            }
        }
        append(records);
        advance();
        serve(nowNanos);
        return first;
    }

    private void append(List<LogRecord> records) throws IOException {
        long index = log.last();
        log.append(records);
        for (LogRecord record : records) {
            member.appended(++index, record);
        }
    }

    /** Handles an append from the leader. */
    public void appended(String from, Rpc.Append a) throws IOException {
        if (leading) {
            throw new IOException("coordinators " + name + " and " + from + " both lead term " + a.term());
        }
        Rpc.Reply reply = accept(a);
        // Reply before applying, because the leader is waiting. The acknowledged records are already durable.
        member.send(from, reply);
        if (reply.matches()) {
            commit(Math.min(a.committed(), reply.index()));
        }
    }

    private Rpc.Reply accept(Rpc.Append a) throws IOException {
        long known = a.previous() < log.snapshotIndex() ? a.previousTerm() : log.term(a.previous());
        if (known != a.previousTerm() && a.previous() <= committed) {
            throw new DamagedJournalException(
                    "record " + a.previous() + " is committed here in term " + known + " and at the leader in term "
                            + a.previousTerm()
                            + "; one of the journals is not of this cluster, or was replaced by an older copy of itself. Keep this"
                            + " directory: it may contain the only copy of some records");
        }
        if (known != a.previousTerm()) {
            long hint = Math.min(a.previous() - 1, log.last());
            while (known >= 0 && hint > committed && log.term(hint) == known) {
                hint--;
            }
            return new Rpc.Reply(a.term(), false, Math.max(hint, committed), committed);
        }
        long index = a.previous();
        for (int i = 0; i < a.records().size(); i++) {
            index++;
            boolean there =
                    index <= committed || log.term(index) == a.records().get(i).term();
            if (!there) {
                if (index <= log.last()) {
                    log.cutFrom(index);
                    member.cut(index);
                }
                append(a.records().subList(i, a.records().size()));
                index = a.previous() + a.records().size();
                break;
            }
        }
        return new Rpc.Reply(a.term(), true, index, committed);
    }

    /** Handles a snapshot from the leader. */
    public void installed(String from, Rpc.Install i) throws IOException {
        if (leading) {
            throw new IOException("coordinators " + name + " and " + from + " both lead term " + i.term());
        }
        Snapshot s = i.snapshot();
        if (s.index() > committed && log.term(s.index()) == s.term()) {
            // The logs match up to the snapshot. Later records may be acknowledged, so they must not be discarded.
            commit(s.index());
        } else if (s.index() > committed) {
            LOG.info("installed the snapshot of {} up to record {}", from, s.index());
            log.install(s);
            committed = s.index();
            member.restore(s);
        }
        member.send(from, new Rpc.Reply(i.term(), true, s.index(), committed));
    }

    /** Handles a follower's reply. */
    public void answered(String from, Rpc.Reply r, long nowNanos) throws IOException {
        FollowerProgress p = others.get(from);
        if (!leading || p == null) {
            return;
        }
        if (r.matches()) {
            p.matches(Math.min(r.index(), log.last()), r.committed());
            advance();
        } else {
            p.parts(r.index(), r.committed());
        }
        serve(from, p, nowNanos);
    }

    /** Sends pending messages and retransmissions. */
    public void tick(long nowNanos) throws IOException {
        for (FollowerProgress p : others.values()) {
            boolean waits = p.match() < log.last() || p.committed() < committed;
            if (waits && p.silent(nowNanos, resendNanos)) {
                p.again();
            }
        }
        if (leading) {
            // An acknowledgement that arrived before its sender's introduction counts only after that introduction.
            advance();
        }
        serve(nowNanos);
    }

    private void serve(long nowNanos) throws IOException {
        for (Map.Entry<String, FollowerProgress> other : others.entrySet()) {
            serve(other.getKey(), other.getValue(), nowNanos);
        }
    }

    private void serve(String other, FollowerProgress p, long nowNanos) throws IOException {
        if (!leading || !p.ready()) {
            return;
        }
        long previous = p.next() - 1;
        long previousTerm = log.term(previous);
        boolean gone = previousTerm < 0 || (p.next() <= log.last() && !log.has(p.next()));
        if (gone) {
            member.send(other, new Rpc.Install(term, log.snapshot().orElseThrow()));
            p.installing(nowNanos);
        } else if (p.certain() && p.next() <= log.last()) {
            List<LogRecord> records = log.read(p.next(), MAX_RECORDS, MAX_BYTES);
            member.send(other, new Rpc.Append(term, previous, previousTerm, committed, records));
            p.sent(previous + records.size(), bytes(records), nowNanos);
        } else if (p.match() < log.last()
                || (p.committed() < committed && p.silent(nowNanos, resendNanos / NOTICE_PART))) {
            if (p.certain() && !p.silent(nowNanos, resendNanos / NOTICE_PART)) {
                return;
            }
            member.send(other, new Rpc.Append(term, previous, previousTerm, committed, List.of()));
            p.sent(previous, 0, nowNanos);
        }
    }

    private static long bytes(List<LogRecord> records) {
        return records.stream().mapToLong(r -> r.payload().length).sum();
    }

    /** Commits the records that a majority has, once they include one of the current term (section 3.6.2). */
    private void advance() throws IOException {
        Collection<String> voters = member.voters();
        long[] has = voters.stream().mapToLong(this::confirmed).sorted().toArray();
        if (has.length == 0) {
            return;
        }
        long majority = has[(has.length - 1) / 2];
        if (majority > committed && log.term(majority) == term) {
            commit(majority);
        }
    }

    private long confirmed(String voter) {
        if (voter.equals(name)) {
            return log.last();
        }
        FollowerProgress p = others.get(voter);
        return p == null || !member.confirms(voter) ? 0 : p.match();
    }

    private void commit(long upTo) throws IOException {
        if (upTo <= committed) {
            return;
        }
        while (committed < upTo) {
            LogRecord record = log.read(committed + 1);
            committed++;
            member.apply(committed, record);
        }
        log.commit(committed);
    }

    @Override
    public String toString() {
        return name + (leading ? " leads term " + term : " follows") + ", committed " + committed + ", last "
                + log.last() + " " + Arrays.toString(others.keySet().toArray());
    }
}

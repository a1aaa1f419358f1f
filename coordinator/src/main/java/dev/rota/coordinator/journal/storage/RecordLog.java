package dev.rota.coordinator.journal.storage;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one member's log records, latest snapshot, term and vote in {@link JournalFiles}.
 *
 * <p>Every successful change except {@link #commit} is durable. After an exception the log must be reopened. Not
 * thread-safe.
 */
public final class RecordLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordLog.class);
    static final String FIRST = "records";
    private static final String LATER = FIRST + "-";

    private final JournalFiles files;
    private final RaftMetadata metadata;
    private final long segmentBytes;
    private final Deque<Segment> segments = new ArrayDeque<>();
    private @Nullable Snapshot snapshot;

    private RecordLog(JournalFiles files, RaftMetadata metadata, long segmentBytes) {
        this.files = files;
        this.metadata = metadata;
        this.segmentBytes = segmentBytes;
    }

    /**
     * Opens and verifies the log.
     *
     * @param segmentBytes the disk space preallocated for records at a time
     * @throws DamagedJournalException if committed data cannot be read
     */
    public static RecordLog open(JournalFiles files, long segmentBytes) throws IOException {
        RecordLog log = new RecordLog(files, RaftMetadata.open(files.open("term")), segmentBytes);
        try {
            log.load();
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    private void load() throws IOException {
        snapshot = Snapshot.load(files).orElse(null);
        long base = snapshotIndex();
        long committed = Math.max(metadata.mark(), base);
        List<Long> firsts = firsts();
        if (metadata.term() == 0 && (base > 0 || !firsts.isEmpty())) {
            // Records and snapshots are written only after their term. Without the term this member could vote twice.
            throw new DamagedJournalException("term: the file is missing or empty although the journal contains "
                    + (base > 0 ? "a snapshot of " + base + " records" : file(firsts.get(0))));
        }
        for (int i = 0; i < firsts.size(); i++) {
            long first = firsts.get(i);
            boolean older = i + 1 < firsts.size() && firsts.get(i + 1) <= base + 1;
            if (older) {
                // The snapshot covers all records of this file; a crash prevented its deletion.
                files.delete(file(first));
                continue;
            }
            Segment before = segments.peekLast();
            if (before == null ? first > base + 1 : first != before.last() + 1) {
                throw new DamagedJournalException(file(first) + ": starts with record " + first
                        + ", but the previous record is " + (before == null ? base : before.last()));
            }
            // An older file was fully durable before the next was created. Records in the snapshot may be absent.
            long needed = i + 1 < firsts.size() ? firsts.get(i + 1) - 1 : committed > base ? committed : 0;
            segments.add(Segment.open(files.open(file(first)), first, needed));
        }
        Segment newest = segments.peekLast();
        if (newest != null && newest.last() < base) {
            // A crash occurred after a received snapshot was stored and before the old records were deleted.
            restart(base);
        } else if (newest == null && base > 0) {
            restart(base);
        }
        if (last() < committed) {
            throw newest == null
                    ? new DamagedJournalException(
                            "records: the file is missing, but " + committed + " records are committed")
                    : newest.missing(committed, "missing");
        }
        Segment open = segments.peekLast();
        if (open != null) {
            open.rewrite();
        }
    }

    private List<Long> firsts() throws IOException {
        List<Long> firsts = new ArrayList<>();
        for (String name : files.names()) {
            if (name.equals(FIRST)) {
                firsts.add(1L);
            } else if (name.startsWith(LATER)
                    && name.substring(LATER.length()).chars().allMatch(Character::isDigit)) {
                firsts.add(Long.parseLong(name.substring(LATER.length())));
            }
        }
        firsts.sort(null);
        return firsts;
    }

    private static String file(long first) {
        return first == 1 ? FIRST : LATER + String.format("%019d", first);
    }

    /** The last term this member has seen. */
    public long currentTerm() {
        return metadata.term();
    }

    /** The member voted for in the current term, as JGroups writes addresses; null when there is none. */
    public byte @Nullable [] vote() {
        return metadata.vote();
    }

    public void vote(long term, byte @Nullable [] vote) throws IOException {
        metadata.write(term, vote);
    }

    /** The commit index. After a power failure it may be lower than before. */
    public long committed() {
        return Math.max(metadata.mark(), snapshotIndex());
    }

    /** Advances the commit index without syncing it. */
    public void commit(long index) throws IOException {
        if (index > metadata.mark()) {
            metadata.mark(index);
        }
    }

    public Optional<Snapshot> snapshot() {
        return Optional.ofNullable(snapshot);
    }

    /** Index of the last entry the snapshot contains; 0 when there is no snapshot. */
    public long snapshotIndex() {
        Snapshot s = snapshot;
        return s == null ? 0 : s.index();
    }

    /** The index of the last record, or of the snapshot if no record follows it; 0 if the log is empty. */
    public long last() {
        Segment newest = segments.peekLast();
        return newest == null ? snapshotIndex() : Math.max(newest.last(), snapshotIndex());
    }

    public long lastTerm() {
        return term(last());
    }

    /** The term of the record; 0 at index 0, and -1 when this log does not have it (any more). */
    public long term(long index) {
        Snapshot s = snapshot;
        if (index == 0) {
            return 0;
        } else if (s != null && index == s.index()) {
            return s.term();
        }
        Segment segment = find(index);
        return segment == null ? -1 : segment.term(index);
    }

    public boolean has(long index) {
        return find(index) != null;
    }

    /**
     * Reads a record.
     *
     * @throws DamagedJournalException if it is missing or corrupt
     */
    public LogRecord read(long index) throws IOException {
        Segment segment = find(index);
        if (segment == null) {
            throw new DamagedJournalException("record " + index + " is not in the journal");
        }
        return segment.read(index);
    }

    /**
     * Reads records from an index on, within the count and payload limits. The first record is returned even if it exceeds the size limit.
     */
    public List<LogRecord> read(long from, int maxCount, long maxBytes) throws IOException {
        List<LogRecord> records = new ArrayList<>();
        long bytes = 0;
        for (long i = from; i <= last() && records.size() < maxCount; i++) {
            Segment segment = find(i);
            if (segment == null || (!records.isEmpty() && bytes + segment.payloadBytes(i) > maxBytes)) {
                break;
            }
            records.add(segment.read(i));
            bytes += segment.payloadBytes(i);
        }
        return records;
    }

    private @Nullable Segment find(long index) {
        for (var newestFirst = segments.descendingIterator(); newestFirst.hasNext(); ) {
            Segment segment = newestFirst.next();
            if (index >= segment.first()) {
                return index <= segment.last() ? segment : null;
            }
        }
        return null;
    }

    /** Appends after the last record. */
    public void append(List<LogRecord> records) throws IOException {
        long bytes = records.stream().mapToLong(Segment::bytes).sum();
        Segment newest = segments.peekLast();
        if (newest == null || !newest.fits(bytes)) {
            if (newest != null && newest.last() < newest.first()) {
                // This segment is empty, and the new one has the same file name.
                remove(segments.removeLast());
            }
            newest = begin(last() + 1, bytes);
        }
        newest.append(records);
    }

    private Segment begin(long first, long bytes) throws IOException {
        Segment segment = Segment.create(files.open(file(first)), first, Math.max(segmentBytes, bytes));
        segments.add(segment);
        return segment;
    }

    /** Removes the records from {@code index} on, which must not be committed. */
    public void cutFrom(long index) throws IOException {
        if (index <= committed()) {
            throw new IOException("record " + index + " is committed and cannot be removed");
        }
        for (Segment newest = segments.peekLast();
                newest != null && newest.first() >= index && newest.first() > 1;
                newest = segments.peekLast()) {
            remove(segments.removeLast());
        }
        Segment newest = segments.peekLast();
        if (newest != null) {
            newest.cutFrom(index);
        }
    }

    /** Stores a local snapshot and deletes records that it covers. Some may remain for lagging members. */
    public void save(Snapshot taken) throws IOException {
        taken.store(files);
        snapshot = taken;
        for (Segment oldest = segments.peekFirst();
                oldest != null && segments.size() > 1 && oldest.last() < taken.index();
                oldest = segments.peekFirst()) {
            remove(segments.removeFirst());
        }
    }

    /** Installs another member's snapshot and deletes all records. */
    public void install(Snapshot received) throws IOException {
        received.store(files);
        snapshot = received;
        restart(received.index());
    }

    private void restart(long index) throws IOException {
        while (!segments.isEmpty()) {
            remove(segments.removeLast());
        }
        begin(index + 1, segmentBytes);
    }

    private void remove(Segment segment) throws IOException {
        LOG.debug("records {} to {} are removed", segment.first(), segment.last());
        segment.close();
        files.delete(file(segment.first()));
    }

    public long bytes() {
        return segments.stream().mapToLong(Segment::bytes).sum();
    }

    @Override
    public void close() throws IOException {
        IOException failure = null;
        for (Segment segment : segments) {
            try {
                segment.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        metadata.close();
        if (failure != null) {
            throw failure;
        }
    }
}

package dev.rota.coordinator.sim;

import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.ledger.Entry;
import java.util.List;
import java.util.stream.Stream;

/** An entry of the replicated log; an epoch, by which a leader begins its term, has no bytes. */
final class LogEntry {
    private final long term;
    private final byte[] bytes;

    LogEntry(long term, byte[] bytes) {
        this.term = term;
        this.bytes = bytes;
    }

    static LogEntry epoch(long term) {
        return new LogEntry(term, new byte[0]);
    }

    /** The log of a first term in which these entries were decided. */
    static List<LogEntry> history(List<Entry> entries) {
        return firstTerm(RecordedHistory.of(entries));
    }

    static List<LogEntry> firstTerm(List<byte[]> records) {
        return Stream.concat(Stream.of(epoch(1)), records.stream().map(r -> new LogEntry(1, r)))
                .toList();
    }

    boolean isEpoch() {
        return bytes.length == 0;
    }

    long term() {
        return term;
    }

    byte[] bytes() {
        return bytes;
    }
}

package dev.rota.coordinator.codec;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.wire.journal.v1.OutcomeRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.InflaterInputStream;

/** Journal records as a leader writes them. */
public final class RecordedHistory {
    private RecordedHistory() {}

    /** A whole journal in the newest format. */
    public static List<byte[]> of(List<? extends Entry> entries) {
        List<byte[]> records = new ArrayList<>(List.of(JournalState.activation(FeatureLevel.SUPPORTED)));
        JournalState state = replay(records);
        for (Entry entry : entries) {
            JournalState.Decision decision = state.decide(entry, CoordinatorStateMachine::apply);
            if (decision.outcome() instanceof CoordinatorStateMachine.Outcome.Accepted) {
                records.add(decision.bytes().toByteArray());
                state = decision.next();
            }
        }
        return records;
    }

    /** A whole journal in an older format. Up to {@link FeatureLevel#INITIAL}, its records are the entries themselves. */
    public static List<byte[]> atLevel(int level, List<? extends Entry> entries) {
        if (level <= FeatureLevel.INITIAL) {
            return entries.stream()
                    .map(entry -> EntryCodec.record(entry).toBuilder()
                            .setFormat(level)
                            .build()
                            .toByteArray())
                    .toList();
        }
        List<byte[]> records = new ArrayList<>();
        for (byte[] newest : of(entries)) {
            long head = SnapshotCodec.parse(replay(records).snapshot()).getHead();
            records.add(parse(newest).toBuilder()
                    .setFormat(level)
                    .setBase(head)
                    .build()
                    .toByteArray());
        }
        return records;
    }

    public static OutcomeRecord parse(byte[] record) {
        return JournalState.parse(record);
    }

    /** The record of an entry that follows these. */
    public static byte[] next(List<byte[]> records, Entry entry) {
        return replay(records)
                .decide(entry, CoordinatorStateMachine::apply)
                .bytes()
                .toByteArray();
    }

    /** The state after these records. */
    public static JournalState replay(List<byte[]> records) {
        JournalState state = JournalState.empty();
        for (byte[] record : records) {
            state = state.apply(record).next();
        }
        return state;
    }

    public static byte[] snapshot(CoordinatorState state) {
        return SnapshotCodec.encode(state, FeatureLevel.SUPPORTED, 0);
    }

    /** A snapshot as coordinators write it before the feature level is raised. */
    static byte[] legacySnapshot(CoordinatorState state) {
        return SnapshotCodec.encode(state, FeatureLevel.INITIAL, 0);
    }

    /** An entry as the cause of a record holds it. */
    public static byte[] encode(Entry entry) {
        return EntryCodec.record(entry).toBuilder()
                .setFormat(FeatureLevel.SUPPORTED)
                .build()
                .toByteArray();
    }

    static byte[] content(byte[] snapshot) throws IOException {
        try (InflaterInputStream in = new InflaterInputStream(
                SnapshotCodec.parse(snapshot).getContent().newInput())) {
            return in.readAllBytes();
        }
    }
}

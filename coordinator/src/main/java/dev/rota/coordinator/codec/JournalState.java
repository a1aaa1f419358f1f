package dev.rota.coordinator.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.legacy.LegacyState;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.wire.journal.v1.OutcomeRecord;
import dev.rota.wire.journal.v1.SnapshotRecord;
import dev.rota.wire.journal.v1.StateChangeRecord;
import java.util.HexFormat;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The immutable state after a sequence of journal records. A leader calls {@link #decide} to turn an entry into a record, and every
 * member calls {@link #apply} on committed records. Only {@code decide} is given the state machine, so no change to it alters history.
 */
public final class JournalState {
    private final CoordinatorState state;
    private final int featureLevel;

    /** Identifies the last record that was applied; the next one must name it as its base. */
    private final long head;

    /** The importer's state, from the first record or snapshot of formats 1 to 6 until a level is committed. */
    private final Optional<LegacyState> legacy;

    private JournalState(CoordinatorState state, int featureLevel, long head, Optional<LegacyState> legacy) {
        this.state = state;
        this.featureLevel = featureLevel;
        this.head = head;
        this.legacy = legacy;
    }

    /** A record to append, with its outcome and the state that it leads to. A rejected entry has no record. */
    public record Decision(ByteString bytes, Outcome outcome, JournalState next) {}

    /**
     * The result of applying a committed record.
     *
     * @param skipped why it had no effect, which is the same on every member
     */
    public record Applied(JournalState next, Optional<Entry> cause, Optional<String> skipped) {}

    /** The state before the first record. */
    public static JournalState empty() {
        return new JournalState(CoordinatorState.empty(), FeatureLevel.INITIAL, 0, Optional.empty());
    }

    /**
     * The state in a snapshot of any format.
     *
     * @throws IllegalArgumentException if it is damaged or too new
     */
    public static JournalState restore(byte[] snapshot) {
        SnapshotRecord header = SnapshotCodec.parse(snapshot);
        CoordinatorState state = SnapshotCodec.decode(snapshot);
        return header.getFormat() <= FeatureLevel.INITIAL
                ? new JournalState(
                        state,
                        FeatureLevel.INITIAL,
                        0,
                        Optional.of(SnapshotCodec.decode(snapshot, LegacyState::restore)))
                : new JournalState(state, header.getFormat(), header.getHead(), Optional.empty());
    }

    /** The record that raises the feature level. */
    public static byte[] activation(int level) {
        return OutcomeRecord.newBuilder()
                .setFormat(level)
                .setActivation(true)
                .build()
                .toByteArray();
    }

    /** The entry that led to a record of any format, if the record names one. */
    public static Optional<Entry> cause(byte[] bytes) {
        OutcomeRecord record = parse(bytes);
        return record.getFormat() <= FeatureLevel.INITIAL ? Optional.of(EntryCodec.decode(bytes)) : cause(record);
    }

    private static Optional<Entry> cause(OutcomeRecord record) {
        return record.hasCause() ? Optional.of(EntryCodec.decode(record.getCause())) : Optional.empty();
    }

    public CoordinatorState state() {
        return state;
    }

    /** The highest format that may be written. */
    public int featureLevel() {
        return featureLevel;
    }

    /** A snapshot that every member can read. */
    public byte[] snapshot() {
        return SnapshotCodec.encode(state, featureLevel, head);
    }

    public Decision decide(Entry entry, BiFunction<CoordinatorState, Entry, Outcome> stateMachine) {
        if (featureLevel < FeatureLevel.PREVIOUS) {
            throw new IllegalStateException("nothing can be decided at feature level " + featureLevel);
        }
        Outcome outcome = stateMachine.apply(state, entry);
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return new Decision(ByteString.EMPTY, outcome, this);
        }
        CoordinatorState after = accepted.state();
        OutcomeRecord.Builder record = OutcomeRecord.newBuilder()
                .setFormat(featureLevel)
                .setBase(head)
                .setChange(StateChangeCodec.diff(state, after));
        if (!repeatedByItsChange(entry)) {
            record.setCause(EntryCodec.record(withoutView(entry)));
        }
        byte[] bytes = record.build().toByteArray();
        // The leader continues from what the record holds, as followers do. A record that cannot be applied is thus
        // never appended.
        JournalState next = changed(record.getChange(), bytes);
        assert next.state.equals(after) : "the record loses part of the outcome of " + entry;
        return new Decision(ByteString.copyFrom(bytes), new Outcome.Accepted(next.state, accepted.subject()), next);
    }

    public Decision rejected(RefusalCode code, String reason) {
        return new Decision(ByteString.EMPTY, new Outcome.Rejected(code, reason), this);
    }

    /** The observations of a gate grow with the square of the cluster's size, and no reader of a cause needs them. */
    private static Entry withoutView(Entry entry) {
        if (entry instanceof Entry.RolloutChanged c && c.event() instanceof Event.GateObserved e) {
            Event event = new Event.GateObserved(
                    e.node(), e.purpose(), e.attempt(), new TreeMap<>(), e.checkResults(), e.at());
            return new Entry.RolloutChanged(c.requestId(), c.rolloutId(), c.expectedRevision(), event);
        }
        return entry;
    }

    private static boolean repeatedByItsChange(Entry entry) {
        return entry instanceof Entry.PlanMade
                || entry instanceof Entry.InventoryDeclared
                || entry instanceof Entry.NodesRecorded
                || entry instanceof Entry.RegistryChanged
                || entry instanceof Entry.NotesImported;
    }

    /**
     * Applies a committed record.
     *
     * @throws IllegalArgumentException if it is damaged, too new, or does not fit the state it was decided on; the member must stop
     */
    public Applied apply(byte[] bytes) {
        OutcomeRecord record = parse(bytes);
        if (record.getFormat() <= FeatureLevel.INITIAL) {
            return featureLevel == FeatureLevel.INITIAL
                    ? imported(bytes)
                    : skipped("it was decided before feature level " + featureLevel + " was committed");
        }
        return switch (record.getBodyCase()) {
            case ACTIVATION ->
                record.getFormat() <= featureLevel
                        ? skipped("feature level " + featureLevel + " is already committed")
                        : new Applied(
                                new JournalState(state, record.getFormat(), id(bytes), Optional.empty()),
                                Optional.empty(),
                                Optional.empty());
            case CHANGE -> {
                if (record.getFormat() > featureLevel) {
                    throw new IllegalArgumentException(
                            "it has format " + record.getFormat() + " at feature level " + featureLevel);
                }
                yield record.getBase() == head
                        ? new Applied(changed(record.getChange(), bytes), cause(record), Optional.empty())
                        : skipped("it was decided on a state that is not the committed one");
            }
            case BODY_NOT_SET -> throw new IllegalArgumentException("it has no body that this version knows");
        };
    }

    private Applied imported(byte[] entry) {
        LegacyState.Decision decision = legacy.orElseGet(LegacyState::empty).apply(entry);
        if (decision instanceof LegacyState.Accepted accepted) {
            JournalState next = new JournalState(
                    StateChangeCodec.apply(state, accepted.change()), featureLevel, 0, Optional.of(accepted.state()));
            return new Applied(next, Optional.of(EntryCodec.decode(entry)), Optional.empty());
        }
        return skipped("it was refused when it was written: " + ((LegacyState.Rejected) decision).code());
    }

    private JournalState changed(StateChangeRecord change, byte[] bytes) {
        return new JournalState(StateChangeCodec.apply(state, change), featureLevel, id(bytes), Optional.empty());
    }

    private Applied skipped(String why) {
        return new Applied(this, Optional.empty(), Optional.of(why));
    }

    private static long id(byte[] record) {
        return HexFormat.fromHexDigitsToLong(Digest.sha256(record), 0, 16);
    }

    static OutcomeRecord parse(byte[] bytes) {
        try {
            OutcomeRecord record = OutcomeRecord.parseFrom(bytes);
            FeatureLevel.requireReadable("journal entry", record.getFormat());
            return record;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a journal entry: " + e.getMessage(), e);
        }
    }
}

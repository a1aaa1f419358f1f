package dev.rota.coordinator.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.contract.Digest;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.UrgentWork;
import dev.rota.coordinator.legacy.LegacyState;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.wire.journal.v1.EntryRecord;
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

    /** Present below {@link FeatureLevel#OUTCOMES}, where all members must decide as the older release does. */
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
        return legacy(CoordinatorState.empty(), LegacyState.empty());
    }

    /**
     * The state in a snapshot of any format.
     *
     * @throws IllegalArgumentException if it is damaged or too new
     */
    public static JournalState restore(byte[] snapshot) {
        SnapshotRecord header = SnapshotCodec.parse(snapshot);
        CoordinatorState state = SnapshotCodec.decode(snapshot);
        return header.getFormat() < FeatureLevel.OUTCOMES
                ? legacy(state, LegacyState.restore(snapshot))
                : new JournalState(state, header.getFormat(), header.getHead(), Optional.empty());
    }

    private static JournalState legacy(CoordinatorState state, LegacyState legacy) {
        return new JournalState(state, FeatureLevel.INITIAL, 0, Optional.of(legacy));
    }

    /** The record that raises the feature level, to at least {@link FeatureLevel#OUTCOMES}. */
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
        return record.getFormat() < FeatureLevel.OUTCOMES ? Optional.of(EntryCodec.decode(bytes)) : cause(record);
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
        return legacy.map(LegacyState::snapshot).orElseGet(() -> SnapshotCodec.encode(state, featureLevel, head));
    }

    public Decision decide(Entry entry, BiFunction<CoordinatorState, Entry, Outcome> stateMachine) {
        if (entry instanceof Entry.NodesRecorded e && e.restored() && featureLevel < FeatureLevel.DATA_RECORD) {
            return needs(FeatureLevel.DATA_RECORD);
        }
        if (entry instanceof Entry.PlanMade e
                && featureLevel < FeatureLevel.ROLLBACK_BY_HOP
                && e.plan().hops().stream().anyMatch(hop -> hop.rollbackPath().endsAtDrain())) {
            return needs(FeatureLevel.ROLLBACK_BY_HOP);
        }
        if (entry instanceof Entry.ReleaseWithdrawn e
                && featureLevel < FeatureLevel.RELEASE_RECORDS
                && legacy.isEmpty()
                && state.release(e.product(), e.version()).isEmpty()) {
            return needs(FeatureLevel.RELEASE_RECORDS);
        }
        boolean overtakes = entry instanceof Entry.RolloutStarted e
                && Optional.ofNullable(state.plans().get(e.planId()))
                        .flatMap(plan -> UrgentWork.overtaken(state, plan))
                        .isPresent();
        if (overtakes && featureLevel < FeatureLevel.URGENT_WORK) {
            return needs(FeatureLevel.URGENT_WORK);
        }
        if (legacy.isPresent()) {
            return decideLegacy(entry);
        }
        Outcome outcome = stateMachine.apply(state, entry);
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return new Decision(ByteString.EMPTY, outcome, this);
        }
        CoordinatorState after = storable(accepted.state());
        if (featureLevel < FeatureLevel.RELEASE_RECORDS
                && !after.registry().releases().equals(ReleaseRecords.NONE)) {
            after = after.with(after.registry().withReleases(ReleaseRecords.NONE));
        }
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

    /** An older coordinator would lose the data records, so below their level they are derived from the history instead. */
    private CoordinatorState storable(CoordinatorState decided) {
        ClusterFacts facts = decided.clusterFacts();
        return featureLevel >= FeatureLevel.DATA_RECORD || facts.data().isEmpty()
                ? decided
                : decided.withClusterFacts(new ClusterFacts(facts.leftOver(), facts.recorded()));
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

    private Decision decideLegacy(Entry entry) {
        Optional<byte[]> bytes = legacyRecord(entry);
        return bytes.isEmpty() ? needs(FeatureLevel.OUTCOMES) : translate(bytes.get());
    }

    private Decision needs(int level) {
        return rejected(
                RefusalCode.FEATURE_LEVEL,
                "this request needs feature level " + level + ", and the coordinators are at level " + featureLevel
                        + "; upgrade and start every coordinator, or remove those that are gone ('rota coordinators list')");
    }

    /** The entry in an older format; empty if that cannot express it. */
    private Optional<byte[]> legacyRecord(Entry entry) {
        byte[] bytes;
        try {
            bytes = EntryCodec.encode(entry);
        } catch (IllegalArgumentException unknownPhaseOrEvent) {
            return Optional.empty();
        }
        boolean tooNew = entry instanceof Entry.PlanMade made
                && (parse(bytes).getFormat() > featureLevel
                        || made.plan().monitoringPolicy().metrics().isPresent());
        return tooNew || !effective(EntryCodec.decode(bytes)).equals(effective(entry))
                ? Optional.empty()
                : Optional.of(bytes);
    }

    /** An entry without the options that were only input to the planner: the older formats may drop those. */
    private static EntryRecord effective(Entry entry) {
        EntryRecord record = EntryCodec.record(entry);
        return record.hasPlanMade()
                ? record.toBuilder()
                        .setPlanMade(record.getPlanMade().toBuilder().clearRequested())
                        .build()
                : record;
    }

    private Decision translate(byte[] entry) {
        LegacyState.Decision decision = legacy.orElseThrow().apply(entry);
        if (decision instanceof LegacyState.Accepted a) {
            JournalState next = legacy(StateChangeCodec.apply(state, a.change()), a.state());
            return new Decision(ByteString.copyFrom(entry), new Outcome.Accepted(next.state, a.subject()), next);
        }
        LegacyState.Rejected r = (LegacyState.Rejected) decision;
        return rejected(RefusalCode.of(r.code()).orElse(RefusalCode.JOURNAL), r.reason());
    }

    /**
     * Applies a committed record.
     *
     * @throws IllegalArgumentException if it is damaged, too new, or does not fit the state it was decided on; the member must stop
     */
    public Applied apply(byte[] bytes) {
        OutcomeRecord record = parse(bytes);
        if (record.getFormat() < FeatureLevel.OUTCOMES) {
            if (legacy.isEmpty()) {
                return skipped("it was decided before feature level " + featureLevel + " was committed");
            }
            Decision decision = translate(bytes);
            return decision.outcome() instanceof Outcome.Rejected r
                    ? skipped("it was refused when it was written: " + r.reason())
                    : new Applied(decision.next(), Optional.of(EntryCodec.decode(bytes)), Optional.empty());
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

package dev.rota.coordinator.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.rota.coordinator.codec.domain.CalendarCodec;
import dev.rota.coordinator.codec.domain.CatalogueCodec;
import dev.rota.coordinator.codec.domain.InventoryCodec;
import dev.rota.coordinator.codec.domain.MonitoringPolicyCodec;
import dev.rota.coordinator.codec.domain.ObservationCodec;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.RecordedNodeCodec;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.codec.rollout.MonitoringStateCodec;
import dev.rota.coordinator.codec.rollout.NodeStateCodec;
import dev.rota.coordinator.codec.rollout.RunCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.wire.journal.v1.ConfirmedRecord;
import dev.rota.wire.journal.v1.ControlledRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.LookedRecord;
import dev.rota.wire.journal.v1.RecipeAdoptedRecord;
import dev.rota.wire.journal.v1.RolloutChangedRecord;
import dev.rota.wire.journal.v1.RolloutStartedRecord;
import dev.rota.wire.journal.v1.StandingChangedRecord;
import dev.rota.wire.journal.v1.TimePassedRecord;
import dev.rota.wire.journal.v1.UndoneByHandRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes journal entries. */
public final class EntryCodec {
    private EntryCodec() {}

    /** The whole entry. */
    public static EntryRecord record(Entry entry) {
        return entry.accept(new EntryEncoder()).setRequestId(entry.requestId()).build();
    }

    /**
     * Decodes an entry.
     *
     * @throws IllegalArgumentException if this version cannot read it; the coordinator must then stop
     */
    public static Entry decode(byte[] bytes) {
        EntryRecord r;
        try {
            r = EntryRecord.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a journal entry: " + e.getMessage(), e);
        }
        FeatureLevel.requireReadable("journal entry", r.getFormat());
        return decode(r);
    }

    static Entry decode(EntryRecord r) {
        String request = r.getRequestId();
        return switch (r.getBodyCase()) {
            case INVENTORY_DECLARED -> {
                Inventory inventory = InventoryCodec.decode(r.getInventoryDeclared());
                yield r.hasNodesRecorded()
                        ? new Entry.NodesRecorded(inventory, RecordedNodeCodec.decode(r.getNodesRecorded()))
                        : new Entry.InventoryDeclared(inventory);
            }
            case UNDONE_BY_HAND -> {
                UndoneByHandRecord u = r.getUndoneByHand();
                yield new Entry.ManuallyUndone(request, u.getCluster(), u.getIdsList(), u.getBy(), u.getReason());
            }
            case COORDINATOR_DECLARED ->
                new Entry.CoordinatorDeclared(
                        request,
                        r.getCoordinatorDeclared().getName(),
                        r.getCoordinatorDeclared().getAddress());
            case RELEASE_ADDED -> new Entry.ReleaseAdded(request, CatalogueCodec.decode(r.getReleaseAdded()));
            case PLAN_MADE -> new Entry.PlanMade(request, PlanCodec.decode(r.getPlanMade()));
            case ROLLOUT_STARTED -> {
                RolloutStartedRecord s = r.getRolloutStarted();
                yield new Entry.RolloutStarted(
                        request,
                        s.getRolloutId(),
                        s.getPlanId(),
                        s.getBy(),
                        TimeCodec.instant(s.getAtUs()),
                        MonitoringPolicyCodec.decodeKnown(s.getKnownList()),
                        CalendarCodec.decode(s.getAdmission()));
            }
            case ROLLOUT_CHANGED -> decode(request, r.getRolloutChanged());
            case RELEASE_WITHDRAWN -> CatalogueCodec.decode(request, r.getReleaseWithdrawn());
            case RELEASE_REMOVED -> CatalogueCodec.decode(request, r.getReleaseRemoved());
            case NOTES_IMPORTED -> CatalogueCodec.decode(request, r.getNotesImported());
            case NOTES_REMOVED ->
                new Entry.NotesRemoved(
                        request,
                        r.getNotesRemoved().getProduct(),
                        r.getNotesRemoved().getPathsList());
            case WINDOW_ADDED, WINDOW_REMOVED, FREEZE_ADDED, FREEZE_REMOVED, CALENDAR_CHANGED, ALL_HELD, ALL_RELEASED ->
                CalendarCodec.decode(request, r);
            case RUN_STARTED, RUN_CHANGED -> RunCodec.decode(request, r);
            case STANDING_CHANGED -> {
                StandingChangedRecord c = r.getStandingChanged();
                yield new Entry.StandingChanged(
                        request,
                        c.getName(),
                        Optional.of(c.getScript()).filter(any -> c.hasScript()).map(ScriptCodec::decode));
            }
            case ANNOUNCED ->
                new Entry.Announced(
                        request,
                        r.getAnnounced().getCluster(),
                        r.getAnnounced().getText(),
                        TimeCodec.instant(r.getAnnounced().getAtUs()),
                        r.getAnnounced().getSilentInRollout().isEmpty()
                                ? Optional.empty()
                                : Optional.of(new Entry.SilentAgent(
                                        r.getAnnounced().getSilentInRollout(),
                                        r.getAnnounced().getSilentNode())));
            case BODY_NOT_SET -> throw new IllegalArgumentException("journal entry of an unknown kind");
        };
    }

    static RolloutChangedRecord encode(Entry.RolloutChanged e) {
        Event event = e.event();
        RolloutChangedRecord.Builder b = RolloutChangedRecord.newBuilder()
                .setRolloutId(e.rolloutId())
                .setExpectedRevision(e.expectedRevision())
                .setAtUs(TimeCodec.micros(event.at()));
        return event.accept(new EventWriter(b)).build();
    }

    /**
     * The pre-encoded observations and check results. They are the record's last fields, so writing them as unknown fields keeps the order.
     */
    private static UnknownFieldSet seen(Event.GateObserved l) {
        UnknownFieldSet.Field.Builder records = UnknownFieldSet.Field.newBuilder();
        ObservationCodec.encode(l.view().values()).forEach(records::addLengthDelimited);
        UnknownFieldSet.Builder all =
                UnknownFieldSet.newBuilder().addField(LookedRecord.VIEW_FIELD_NUMBER, records.build());
        MonitoringStateCodec.encode(l.checkResults(), all);
        return all.build();
    }

    private static Entry decode(String request, RolloutChangedRecord r) {
        Instant at = TimeCodec.instant(r.getAtUs());
        Event event = switch (r.getEventCase()) {
            case STEP_REPORTED -> {
                var s = r.getStepReported();
                StepKey key = new StepKey(r.getRolloutId(), s.getNode(), PlanCodec.phase(s.getPhase()), s.getAttempt());
                yield new Event.StepReported(key, StepCodec.decode(s), at);
            }
            case LOOKED -> looked(r.getLooked(), at);
            case TIME_PASSED -> new Event.TimePassed(at);
            case CONTROLLED ->
                new Event.Controlled(
                        Event.Control.valueOf(r.getControlled().getControl()),
                        r.getControlled().getBy(),
                        r.getControlled().getAcceptReason(),
                        at);
            case CONFIRMED ->
                new Event.Confirmed(
                        r.getConfirmed().getStepsList(), r.getConfirmed().getBy(), at);
            case PROBED -> new Event.Probed(MonitoringStateCodec.decode(r.getProbed()), at);
            case ADMITTED -> new Event.Admitted(CalendarCodec.decode(r.getAdmitted()), at);
            case RECIPE_ADOPTED -> {
                RecipeAdoptedRecord a = r.getRecipeAdopted();
                yield new Event.RecipeAdopted(PlanCodec.decode(a.getPlan()), a.getBy(), a.getSentence(), at);
            }
            case EVENT_NOT_SET -> throw new IllegalArgumentException("rollout event of an unknown kind");
        };
        return new Entry.RolloutChanged(request, r.getRolloutId(), r.getExpectedRevision(), event);
    }

    private static Event looked(LookedRecord l, Instant at) {
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        l.getViewList().forEach(o -> view.put(o.getNode(), ObservationCodec.decode(o)));
        GatePurpose purpose = NodeStateCodec.purpose(l.getPurpose());
        return new Event.GateObserved(
                l.getNode(), purpose, l.getAttempt(), view, MonitoringStateCodec.checkResults(l), at);
    }

    private record EventWriter(RolloutChangedRecord.Builder to) implements Event.Visitor<RolloutChangedRecord.Builder> {
        @Override
        public RolloutChangedRecord.Builder began(Event.Began e) {
            throw new IllegalArgumentException("a rollout starts with its own entry, not with an event");
        }

        @Override
        public RolloutChangedRecord.Builder stepReported(Event.StepReported e) {
            return to.setStepReported(StepCodec.encode(e.key(), e.report()));
        }

        @Override
        public RolloutChangedRecord.Builder looked(Event.GateObserved e) {
            return to.setLooked(LookedRecord.newBuilder()
                    .setNode(e.node())
                    .setPurpose(e.purpose().label())
                    .setAttempt(e.attempt())
                    .setUnknownFields(seen(e)));
        }

        @Override
        public RolloutChangedRecord.Builder probed(Event.Probed e) {
            return to.setProbed(MonitoringStateCodec.encode(e.spans()));
        }

        @Override
        public RolloutChangedRecord.Builder admitted(Event.Admitted e) {
            return to.setAdmitted(CalendarCodec.encode(e.admission()));
        }

        @Override
        public RolloutChangedRecord.Builder rechecked(Event.Rechecked e) {
            // It is proposed only at the levels that store outcomes.
            return timePassed(new Event.TimePassed(e.at()));
        }

        @Override
        public RolloutChangedRecord.Builder servedAgain(Event.ServedAgain e) {
            return timePassed(new Event.TimePassed(e.at()));
        }

        @Override
        public RolloutChangedRecord.Builder timePassed(Event.TimePassed e) {
            return to.setTimePassed(TimePassedRecord.getDefaultInstance());
        }

        @Override
        public RolloutChangedRecord.Builder controlled(Event.Controlled e) {
            return to.setControlled(ControlledRecord.newBuilder()
                    .setControl(e.control().name())
                    .setBy(e.by())
                    .setAcceptReason(e.acceptReason()));
        }

        @Override
        public RolloutChangedRecord.Builder confirmed(Event.Confirmed e) {
            return to.setConfirmed(
                    ConfirmedRecord.newBuilder().addAllSteps(e.steps()).setBy(e.by()));
        }

        @Override
        public RolloutChangedRecord.Builder recipeAdopted(Event.RecipeAdopted e) {
            return to.setRecipeAdopted(RecipeAdoptedRecord.newBuilder()
                    .setPlan(PlanCodec.encode(e.plan()))
                    .setBy(e.by())
                    .setSentence(e.sentence()));
        }
    }
}

package dev.rota.coordinator.legacy.format;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.coordinator.legacy.codec.CalendarCodec;
import dev.rota.coordinator.legacy.codec.NodeStateCodec;
import dev.rota.coordinator.legacy.codec.ObservationCodec;
import dev.rota.coordinator.legacy.codec.OverseenCodec;
import dev.rota.coordinator.legacy.codec.PlanCodec;
import dev.rota.coordinator.legacy.codec.StepCodec;
import dev.rota.coordinator.legacy.domain.NodeObservation;
import dev.rota.coordinator.legacy.domain.StepKey;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.state.Event;
import dev.rota.coordinator.legacy.state.GatePurpose;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.InventoryRecord;
import dev.rota.wire.journal.v1.LookedRecord;
import dev.rota.wire.journal.v1.RolloutChangedRecord;
import dev.rota.wire.journal.v1.RolloutStartedRecord;
import dev.rota.wire.journal.v1.UndoneByHandRecord;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

public final class EntryCodec {
    private EntryCodec() {}

    public static Entry decode(byte[] bytes) {
        EntryRecord r;
        try {
            r = EntryRecord.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a journal entry: " + e.getMessage(), e);
        }
        String request = r.getRequestId();
        return switch (r.getBodyCase()) {
            case INVENTORY_DECLARED -> {
                InventoryRecord inventory = r.getInventoryDeclared();
                yield r.hasNodesRecorded()
                        ? new Entry.NodesRecorded(inventory, RecordedCodec.decode(r.getNodesRecorded()))
                        : new Entry.InventoryDeclared(inventory);
            }
            case UNDONE_BY_HAND -> {
                UndoneByHandRecord u = r.getUndoneByHand();
                yield new Entry.UndoneByHand(request, u.getCluster(), u.getIdsList());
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
                        Times.instant(s.getAtUs()),
                        s.getKnownList(),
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
            case ANNOUNCED -> new Entry.Announced(request, r.getAnnounced().getCluster());
            default -> throw new IllegalArgumentException("journal entry of an unknown kind");
        };
    }

    private static Entry decode(String request, RolloutChangedRecord r) {
        Instant at = Times.instant(r.getAtUs());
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
                        at);
            case CONFIRMED ->
                new Event.Confirmed(
                        r.getConfirmed().getStepsList(), r.getConfirmed().getBy(), at);
            case PROBED -> new Event.Probed(OverseenCodec.decode(r.getProbed()), at);
            case ADMITTED -> new Event.Admitted(CalendarCodec.decode(r.getAdmitted()), at);
            default -> throw new IllegalArgumentException("rollout event of an unknown kind");
        };
        return new Entry.RolloutChanged(request, r.getRolloutId(), r.getExpectedRevision(), event);
    }

    private static Event looked(LookedRecord l, Instant at) {
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        l.getViewList().forEach(o -> view.put(o.getNode(), ObservationCodec.decode(o)));
        GatePurpose purpose = NodeStateCodec.purpose(l.getPurpose());
        return new Event.Looked(l.getNode(), purpose, l.getAttempt(), view, OverseenCodec.sight(l), at);
    }
}

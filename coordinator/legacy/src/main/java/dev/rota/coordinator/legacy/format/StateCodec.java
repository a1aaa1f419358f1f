package dev.rota.coordinator.legacy.format;

import com.google.protobuf.CodedOutputStream;
import dev.rota.coordinator.legacy.codec.CalendarCodec;
import dev.rota.coordinator.legacy.codec.CompensationCodec;
import dev.rota.coordinator.legacy.codec.PlanCodec;
import dev.rota.coordinator.legacy.codec.RolloutCodec;
import dev.rota.coordinator.legacy.codec.Times;
import dev.rota.coordinator.legacy.domain.Calendar;
import dev.rota.coordinator.legacy.domain.NoteRef;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.ledger.ClusterFacts;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.coordinator.legacy.script.Run;
import dev.rota.coordinator.legacy.script.Runs;
import dev.rota.wire.journal.v1.AnsweredRequestRecord;
import dev.rota.wire.journal.v1.CoordinatorRecord;
import dev.rota.wire.journal.v1.LeftOverRecord;
import dev.rota.wire.journal.v1.RecordedNodeRecord;
import dev.rota.wire.journal.v1.StateRecord;
import dev.rota.wire.journal.v1.StoredNotesRecord;
import dev.rota.wire.journal.v1.StoredReleaseRecord;
import dev.rota.wire.journal.v1.WithdrawalRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code codec.StateCodec} as of journal format 6. */
final class StateCodec {
    private StateCodec() {}

    static void write(CoordinatorState s, OutputStream to) throws IOException {
        CodedOutputStream out = CodedOutputStream.newInstance(to);
        out.useDeterministicSerialization();
        part().setInventory(InventoryCodec.encode(s.inventory())).build().writeTo(out);
        for (Release r : s.releases().values()) {
            part().addReleases(encode(r)).build().writeTo(out);
        }
        for (Map.Entry<String, List<NoteRef>> e : s.notes().entrySet()) {
            StoredNotesRecord.Builder notes = StoredNotesRecord.newBuilder().setProduct(e.getKey());
            e.getValue().forEach(n -> notes.addNotes(CatalogueCodec.encode(n)));
            part().addNotes(notes).build().writeTo(out);
        }
        Map<String, Integer> plans = writePlans(s, out);
        for (RolloutState r : s.inOrder()) {
            int plan = Objects.requireNonNull(plans.get(r.plan().id()));
            part().addRollouts(RolloutCodec.encode(r, plan)).build().writeTo(out);
        }
        for (String id : s.requestOrder()) {
            String subject = Objects.requireNonNull(s.requests().get(id));
            part().addRequests(AnsweredRequestRecord.newBuilder().setId(id).setSubject(subject))
                    .build()
                    .writeTo(out);
        }
        for (Map.Entry<String, String> e : s.coordinators().entrySet()) {
            part().addCoordinators(
                            CoordinatorRecord.newBuilder().setName(e.getKey()).setAddress(e.getValue()))
                    .build()
                    .writeTo(out);
        }
        for (LeftOverRecord left : CompensationCodec.encode(s.clusterFacts())) {
            part().addLeftOver(left).build().writeTo(out);
        }
        for (RecordedNodeRecord node : RecordedCodec.records(s.clusterFacts().recorded())) {
            part().addRecorded(node).build().writeTo(out);
        }
        if (!s.calendar().equals(Calendar.empty())) {
            part().setCalendar(CalendarCodec.encode(s.calendar())).build().writeTo(out);
        }
        for (Run run : s.runs().all()) {
            part().addRuns(RunCodec.encode(run)).build().writeTo(out);
        }
        part().setRunsBegun(s.runs().begun()).build().writeTo(out);
        out.flush();
    }

    private static Map<String, Integer> writePlans(CoordinatorState s, CodedOutputStream out) throws IOException {
        Map<String, Plan> plans = new LinkedHashMap<>();
        s.planOrder()
                .forEach(id -> plans.put(id, Objects.requireNonNull(s.plans().get(id))));
        int kept = plans.size();
        s.inOrder().forEach(r -> plans.putIfAbsent(r.plan().id(), r.plan()));
        Map<String, Integer> indices = new LinkedHashMap<>();
        for (Plan plan : plans.values()) {
            indices.put(plan.id(), indices.size());
            part().addPlans(PlanCodec.encode(plan)).build().writeTo(out);
        }
        part().setKeptPlans(kept).build().writeTo(out);
        return indices;
    }

    private static StateRecord.Builder part() {
        return StateRecord.newBuilder();
    }

    static CoordinatorState decode(StateRecord r) {
        SortedMap<String, Release> releases = new TreeMap<>();
        r.getReleasesList().stream().map(StateCodec::decode).forEach(x -> releases.put(x.key(), x));
        SortedMap<String, List<NoteRef>> notes = new TreeMap<>();
        r.getNotesList()
                .forEach(n -> notes.put(
                        n.getProduct(),
                        n.getNotesList().stream().map(CatalogueCodec::decode).toList()));
        List<Plan> all = r.getPlansList().stream().map(PlanCodec::decode).toList();
        if (Integer.compareUnsigned(r.getKeptPlans(), all.size()) > 0) {
            throw new IllegalArgumentException(
                    Integer.toUnsignedString(r.getKeptPlans()) + " plans are kept of " + all.size());
        }
        SortedMap<String, Plan> plans = new TreeMap<>();
        List<Plan> kept = all.subList(0, r.getKeptPlans());
        kept.forEach(p -> plans.put(p.id(), p));
        SortedMap<String, RolloutState> rollouts = new TreeMap<>();
        List<String> rolloutOrder = new ArrayList<>();
        r.getRolloutsList().forEach(x -> {
            rolloutOrder.add(x.getId());
            rollouts.put(x.getId(), RolloutCodec.decode(x, all));
        });
        SortedMap<String, String> requests = new TreeMap<>();
        List<String> requestOrder = new ArrayList<>();
        r.getRequestsList().forEach(q -> {
            requestOrder.add(q.getId());
            requests.put(q.getId(), q.getSubject());
        });
        SortedMap<String, String> coordinators = new TreeMap<>();
        r.getCoordinatorsList().forEach(c -> coordinators.put(c.getName(), c.getAddress()));
        return new CoordinatorState(
                InventoryCodec.decode(r.getInventory()),
                releases,
                plans,
                rollouts,
                kept.stream().map(Plan::id).toList(),
                rolloutOrder,
                requests,
                requestOrder,
                notes,
                coordinators,
                new ClusterFacts(
                        CompensationCodec.decode(r.getLeftOverList()), RecordedCodec.decode(r.getRecordedList())),
                CalendarCodec.decode(r.getCalendar()),
                new Runs(r.getRunsList().stream().map(RunCodec::decode).toList(), r.getRunsBegun()));
    }

    static StoredReleaseRecord encode(Release r) {
        StoredReleaseRecord.Builder b = StoredReleaseRecord.newBuilder().setRelease(CatalogueCodec.encode(r));
        r.withdrawn()
                .ifPresent(w -> b.setWithdrawn(WithdrawalRecord.newBuilder()
                        .setReason(w.reason())
                        .setBy(w.by())
                        .setAtUs(Times.micros(w.at()))));
        return b.build();
    }

    private static Release decode(StoredReleaseRecord r) {
        Release release = CatalogueCodec.decode(r.getRelease());
        WithdrawalRecord w = r.getWithdrawn();
        return r.hasWithdrawn()
                ? release.withdrawn(new Release.Withdrawal(w.getReason(), w.getBy(), Times.instant(w.getAtUs())))
                : release;
    }
}

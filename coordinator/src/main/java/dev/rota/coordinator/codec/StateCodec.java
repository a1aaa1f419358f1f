package dev.rota.coordinator.codec;

import com.google.protobuf.CodedOutputStream;
import dev.rota.coordinator.codec.domain.CalendarCodec;
import dev.rota.coordinator.codec.domain.CatalogueCodec;
import dev.rota.coordinator.codec.domain.ClusterDataCodec;
import dev.rota.coordinator.codec.domain.InventoryCodec;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.RecordedNodeCodec;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.codec.rollout.CompensationCodec;
import dev.rota.coordinator.codec.rollout.RolloutCodec;
import dev.rota.coordinator.codec.rollout.RunCodec;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Runs;
import dev.rota.wire.journal.v1.AnsweredRequestRecord;
import dev.rota.wire.journal.v1.CoordinatorRecord;
import dev.rota.wire.journal.v1.LeftOverRecord;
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

/** Converts the committed state to and from snapshot records. */
final class StateCodec {
    private StateCodec() {}

    /**
     * Writes the state as one {@link StateRecord} in parts, so that only one part at a time is duplicated in memory. Protobuf merges
     * concatenated messages. Equal states give equal bytes if their versions are spelled identically.
     */
    static void write(CoordinatorState s, int format, OutputStream to) throws IOException {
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
            part().addRollouts(
                            r.amendments().isEmpty()
                                    ? RolloutCodec.encode(r, plan)
                                    : RolloutCodec.encodeAmended(r, plan))
                    .build()
                    .writeTo(out);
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
        SortedMap<String, RecordedNode> recorded = s.clusterFacts().recorded();
        StateRecord.Builder nodes = format <= FeatureLevel.INITIAL
                ? part().addAllRecorded(RecordedNodeCodec.encode(recorded).getNodesList())
                : part().addAllRecordedGroups(RecordedNodeCodec.groups(recorded));
        nodes.addAllData(ClusterDataCodec.encode(s.clusterFacts().data()))
                .build()
                .writeTo(out);
        if (!s.calendar().equals(Calendar.empty())) {
            part().setCalendar(CalendarCodec.encode(s.calendar())).build().writeTo(out);
        }
        for (Run run : s.runs().all()) {
            part().addRuns(RunCodec.encode(run)).build().writeTo(out);
        }
        part().setRunsBegun(s.runs().begun()).build().writeTo(out);
        if (!s.runs().standing().isEmpty()) {
            part().setStanding(ScriptCodec.encode(s.runs().standing())).build().writeTo(out);
        }
        if (!s.registry().equals(Registry.EMPTY)) {
            part().setRegistry(RegistryCodec.diff(Registry.EMPTY, s.registry()))
                    .build()
                    .writeTo(out);
        }
        out.flush();
    }

    /** Writes each plan id once, and returns the index of each plan by id. */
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
        SortedMap<String, RecordedNode> recorded = RecordedNodeCodec.decode(r.getRecordedList());
        recorded.putAll(RecordedNodeCodec.decodeGroups(r.getRecordedGroupsList()));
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
                        CompensationCodec.decode(r.getLeftOverList()),
                        recorded,
                        ClusterDataCodec.decode(r.getDataList())),
                CalendarCodec.decode(r.getCalendar()),
                new Runs(
                        r.getRunsList().stream().map(RunCodec::decode).toList(),
                        r.getRunsBegun(),
                        ScriptCodec.decode(r.getStanding())),
                RegistryCodec.apply(Registry.EMPTY, r.getRegistry()));
    }

    static StoredReleaseRecord encode(Release r) {
        StoredReleaseRecord.Builder b = StoredReleaseRecord.newBuilder().setRelease(CatalogueCodec.encode(r));
        r.withdrawn()
                .ifPresent(w -> b.setWithdrawn(WithdrawalRecord.newBuilder()
                        .setReason(w.reason())
                        .setBy(w.by())
                        .setAtUs(TimeCodec.micros(w.at()))));
        return b.build();
    }

    private static Release decode(StoredReleaseRecord r) {
        Release release = CatalogueCodec.decode(r.getRelease());
        WithdrawalRecord w = r.getWithdrawn();
        return r.hasWithdrawn()
                ? release.withdrawn(new Release.Withdrawal(w.getReason(), w.getBy(), TimeCodec.instant(w.getAtUs())))
                : release;
    }
}

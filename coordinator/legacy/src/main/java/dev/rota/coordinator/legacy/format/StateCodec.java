package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.codec.CalendarCodec;
import dev.rota.coordinator.legacy.codec.CompensationCodec;
import dev.rota.coordinator.legacy.codec.PlanCodec;
import dev.rota.coordinator.legacy.codec.RolloutCodec;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.ledger.ClusterFacts;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.coordinator.legacy.script.Runs;
import dev.rota.wire.journal.v1.NoteRecord;
import dev.rota.wire.journal.v1.StateRecord;
import dev.rota.wire.journal.v1.StoredReleaseRecord;
import dev.rota.wire.journal.v1.WithdrawalRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

public final class StateCodec {
    private StateCodec() {}

    public static CoordinatorState decode(StateRecord r) {
        SortedMap<String, Release> releases = new TreeMap<>();
        r.getReleasesList().stream().map(StateCodec::decode).forEach(x -> releases.put(x.key(), x));
        SortedMap<String, List<NoteRecord>> notes = new TreeMap<>();
        r.getNotesList().forEach(n -> notes.put(n.getProduct(), n.getNotesList()));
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
                r.getInventory(),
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
        StoredReleaseRecord.Builder b = StoredReleaseRecord.newBuilder().setRelease(r.stored());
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

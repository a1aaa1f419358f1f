package dev.rota.coordinator.codec;

import dev.rota.coordinator.codec.domain.CalendarCodec;
import dev.rota.coordinator.codec.domain.CatalogueCodec;
import dev.rota.coordinator.codec.domain.ClusterDataCodec;
import dev.rota.coordinator.codec.domain.InventoryCodec;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.RecordedNodeCodec;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.rollout.CompensationCodec;
import dev.rota.coordinator.codec.rollout.RunCodec;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Runs;
import dev.rota.wire.journal.v1.StateChangeRecord;
import dev.rota.wire.journal.v1.StateRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and applies the difference between two states. Applying copies values: it knows no rule, limit or time-out. */
public final class StateChangeCodec {
    private static final CoordinatorState NOTHING = CoordinatorState.empty();

    private StateChangeCodec() {}

    /** The change that leads from one state to the other. */
    public static StateChangeRecord diff(CoordinatorState before, CoordinatorState after) {
        StateChangeRecord.Builder b = StateChangeRecord.newBuilder();
        SortedMap<String, RolloutState> rollouts =
                Deltas.diff(before.rollouts(), after.rollouts(), b::addRemovedRollouts);
        for (String id : Deltas.ordered(after.rolloutOrder(), rollouts)) {
            RolloutState now = after.rollout(id).orElseThrow();
            b.addRollouts(before.rollout(id)
                    .map(was -> RolloutChangeCodec.diff(was, now))
                    .orElseGet(() -> RolloutChangeCodec.created(now)));
        }
        List<String> appended = Deltas.order(
                before.rolloutOrder(), Deltas.ordered(after.rolloutOrder(), rollouts), b.getRemovedRolloutsList());
        if (!appended.equals(after.rolloutOrder())) {
            b.addAllRolloutOrder(after.rolloutOrder());
        }
        StateRecord.Builder put = b.getPutBuilder();
        if (!Deltas.same(before.inventory(), after.inventory())) {
            put.setInventory(InventoryCodec.encode(after.inventory()));
        }
        if (!Deltas.same(before.calendar(), after.calendar())) {
            put.setCalendar(CalendarCodec.encode(after.calendar()));
        }
        Deltas.diff(before.releases(), after.releases(), b::addRemovedReleases)
                .values()
                .forEach(r -> put.addReleases(StateCodec.encode(r)));
        Deltas.diff(before.notes(), after.notes(), b::addRemovedNotes)
                .forEach((product, notes) -> put.addNotesBuilder()
                        .setProduct(product)
                        .addAllNotes(notes.stream().map(CatalogueCodec::encode).toList()));
        for (String id :
                Deltas.ordered(after.planOrder(), Deltas.diff(before.plans(), after.plans(), b::addRemovedPlans))) {
            put.addPlans(PlanCodec.encode(Objects.requireNonNull(after.plans().get(id))));
        }
        put.setKeptPlans(put.getPlansCount());
        for (String id : Deltas.ordered(
                after.requestOrder(), Deltas.diff(before.requests(), after.requests(), b::addRemovedRequests))) {
            put.addRequestsBuilder()
                    .setId(id)
                    .setSubject(Objects.requireNonNull(after.requests().get(id)));
        }
        Deltas.diff(before.coordinators(), after.coordinators(), b::addRemovedCoordinators)
                .forEach((name, address) ->
                        put.addCoordinatorsBuilder().setName(name).setAddress(address));
        if (!Deltas.same(before.clusterFacts(), after.clusterFacts())) {
            diff(before.clusterFacts(), after.clusterFacts(), b);
        }
        if (!Deltas.same(before.runs(), after.runs())) {
            SortedMap<String, Run> runs = Deltas.diff(byId(before.runs()), byId(after.runs()), b::addRemovedRuns);
            after.runs().all().stream()
                    .filter(r -> runs.containsKey(r.id()))
                    .forEach(r -> put.addRuns(RunCodec.encode(r)));
            put.setRunsBegun(after.runs().begun());
            if (!before.runs().standing().equals(after.runs().standing())) {
                put.setStanding(ScriptCodec.encode(after.runs().standing()));
            }
        }
        if (!Deltas.same(before.registry(), after.registry())) {
            b.setRegistry(RegistryCodec.diff(before.registry(), after.registry()));
        }
        return b.build();
    }

    private static void diff(ClusterFacts before, ClusterFacts after, StateChangeRecord.Builder b) {
        ClusterFacts put = new ClusterFacts(
                Deltas.diff(before.leftOver(), after.leftOver(), b::addRemovedLeftOver),
                Deltas.diff(before.recorded(), after.recorded(), b::addRemovedRecorded),
                Deltas.diff(before.data(), after.data(), b::addRemovedData));
        b.getPutBuilder().addAllLeftOver(CompensationCodec.encode(put)).addAllData(ClusterDataCodec.encode(put.data()));
        b.addAllRecorded(RecordedNodeCodec.groups(put.recorded()));
    }

    /**
     * The state after a change.
     *
     * @throws IllegalArgumentException if the change does not fit the state
     */
    public static CoordinatorState apply(CoordinatorState s, StateChangeRecord change) {
        Map<String, RolloutState> rollouts = new LinkedHashMap<>();
        change.getRolloutsList().forEach(r -> rollouts.put(r.getPut().getId(), RolloutChangeCodec.apply(s, r)));
        CoordinatorState put = change.getPut().getSerializedSize() == 0 ? NOTHING : StateCodec.decode(change.getPut());
        return new CoordinatorState(
                change.getPut().hasInventory() ? put.inventory() : s.inventory(),
                Deltas.apply(s.releases(), put.releases(), change.getRemovedReleasesList()),
                Deltas.apply(s.plans(), put.plans(), change.getRemovedPlansList()),
                Deltas.apply(s.rollouts(), rollouts, change.getRemovedRolloutsList()),
                Deltas.order(s.planOrder(), put.planOrder(), change.getRemovedPlansList()),
                change.getRolloutOrderCount() > 0
                        ? change.getRolloutOrderList()
                        : Deltas.order(
                                s.rolloutOrder(), List.copyOf(rollouts.keySet()), change.getRemovedRolloutsList()),
                Deltas.apply(s.requests(), put.requests(), change.getRemovedRequestsList()),
                Deltas.order(s.requestOrder(), put.requestOrder(), change.getRemovedRequestsList()),
                Deltas.apply(s.notes(), put.notes(), change.getRemovedNotesList()),
                Deltas.apply(s.coordinators(), put.coordinators(), change.getRemovedCoordinatorsList()),
                apply(s.clusterFacts(), put.clusterFacts(), change),
                change.getPut().hasCalendar() ? put.calendar() : s.calendar(),
                apply(s.runs(), put.runs(), change),
                RegistryCodec.apply(s.registry(), change.getRegistry()));
    }

    private static ClusterFacts apply(ClusterFacts before, ClusterFacts put, StateChangeRecord change) {
        Map<String, RecordedNode> nodes = RecordedNodeCodec.decodeGroups(change.getRecordedList());
        SortedMap<String, List<Compensation>> leftOver =
                Deltas.apply(before.leftOver(), put.leftOver(), change.getRemovedLeftOverList());
        SortedMap<String, RecordedNode> recorded =
                Deltas.apply(before.recorded(), nodes, change.getRemovedRecordedList());
        SortedMap<String, ClusterData> data = Deltas.apply(before.data(), put.data(), change.getRemovedDataList());
        return Deltas.same(leftOver, before.leftOver())
                        && Deltas.same(recorded, before.recorded())
                        && Deltas.same(data, before.data())
                ? before
                : new ClusterFacts(leftOver, recorded, data);
    }

    private static Runs apply(Runs before, Runs put, StateChangeRecord change) {
        List<String> removed = change.getRemovedRunsList();
        boolean standingChanged = change.getPut().hasStanding();
        if (put.equals(NOTHING.runs()) && removed.isEmpty() && !standingChanged) {
            return before;
        }
        SortedMap<String, Run> runs = Deltas.apply(byId(before), byId(put), removed);
        return new Runs(
                Deltas.order(ids(before), ids(put), removed).stream()
                        .map(id -> Objects.requireNonNull(runs.get(id)))
                        .toList(),
                put.begun(),
                (standingChanged ? put : before).standing());
    }

    private static List<String> ids(Runs runs) {
        return runs.all().stream().map(Run::id).toList();
    }

    private static SortedMap<String, Run> byId(Runs runs) {
        SortedMap<String, Run> byId = new TreeMap<>();
        runs.all().forEach(r -> byId.put(r.id(), r));
        return byId;
    }
}

package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.codec.CalendarCodec;
import dev.rota.coordinator.legacy.codec.CompensationCodec;
import dev.rota.coordinator.legacy.domain.RecordedNode;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.ledger.ClusterFacts;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.coordinator.legacy.script.Run;
import dev.rota.coordinator.legacy.script.Runs;
import dev.rota.wire.journal.v1.StateChangeRecord;
import dev.rota.wire.journal.v1.StateRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

public final class StateChangeCodec {
    private StateChangeCodec() {}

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
        StateRecord.Builder put = b.getPutBuilder();
        if (!Deltas.same(before.inventory(), after.inventory())) {
            put.setInventory(after.inventory());
        }
        if (!Deltas.same(before.calendar(), after.calendar())) {
            put.setCalendar(CalendarCodec.encode(after.calendar()));
        }
        Deltas.diff(before.releases(), after.releases(), b::addRemovedReleases)
                .values()
                .forEach(r -> put.addReleases(StateCodec.encode(r)));
        Deltas.diff(before.notes(), after.notes(), b::addRemovedNotes)
                .forEach((product, notes) ->
                        put.addNotesBuilder().setProduct(product).addAllNotes(notes));
        for (String id :
                Deltas.ordered(after.planOrder(), Deltas.diff(before.plans(), after.plans(), b::addRemovedPlans))) {
            put.addPlans(Objects.requireNonNull(after.plans().get(id)).stored());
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
        }
        return b.build();
    }

    private static void diff(ClusterFacts before, ClusterFacts after, StateChangeRecord.Builder b) {
        ClusterFacts put = new ClusterFacts(
                Deltas.diff(before.leftOver(), after.leftOver(), b::addRemovedLeftOver),
                Deltas.diff(before.recorded(), after.recorded(), b::addRemovedRecorded));
        b.getPutBuilder().addAllLeftOver(CompensationCodec.encode(put));
        Map<List<String>, SortedMap<String, RecordedNode>> groups = new LinkedHashMap<>();
        put.recorded()
                .forEach((name, node) -> groups.computeIfAbsent(node.members(), m -> new TreeMap<>())
                        .put(name, node.withMembers(List.of())));
        groups.forEach((members, nodes) ->
                b.addRecordedBuilder().addAllMembers(members).addAllNodes(RecordedCodec.records(nodes)));
    }

    private static SortedMap<String, Run> byId(Runs runs) {
        SortedMap<String, Run> byId = new TreeMap<>();
        runs.all().forEach(r -> byId.put(r.id(), r));
        return byId;
    }
}

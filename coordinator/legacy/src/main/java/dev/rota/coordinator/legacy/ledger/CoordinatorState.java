package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.Calendar;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.coordinator.legacy.script.Runs;
import dev.rota.coordinator.legacy.state.Frozen;
import dev.rota.wire.journal.v1.ClusterRecord;
import dev.rota.wire.journal.v1.InventoryRecord;
import dev.rota.wire.journal.v1.NoteRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

public record CoordinatorState(
        InventoryRecord inventory,
        SortedMap<String, Release> releases,
        SortedMap<String, Plan> plans,
        SortedMap<String, RolloutState> rollouts,
        List<String> planOrder,
        List<String> rolloutOrder,
        SortedMap<String, String> requests,
        List<String> requestOrder,
        SortedMap<String, List<NoteRecord>> notes,
        SortedMap<String, String> coordinators,
        ClusterFacts clusterFacts,
        Calendar calendar,
        Runs runs) {
    public static final int MAX_PLANS = 200;
    public static final int MAX_ROLLOUTS = 200;
    public static final int MAX_REQUESTS = 1000;
    public static final int MAX_RELEASES = 5000;
    public static final int MAX_NOTES = 2000;
    public static final long MAX_NOTES_BYTES = 128L << 20;

    public CoordinatorState {
        releases = Frozen.copyOf(releases);
        plans = Frozen.copyOf(plans);
        rollouts = Frozen.copyOf(rollouts);
        requests = Frozen.copyOf(requests);
        planOrder = List.copyOf(planOrder);
        rolloutOrder = List.copyOf(rolloutOrder);
        requestOrder = List.copyOf(requestOrder);
        notes = Frozen.copyOfLists(notes);
        coordinators = Frozen.copyOf(coordinators);
    }

    public static CoordinatorState empty() {
        return new CoordinatorState(
                InventoryRecord.getDefaultInstance(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                new TreeMap<>(),
                new TreeMap<>(),
                ClusterFacts.none(),
                Calendar.empty(),
                Runs.none());
    }

    CoordinatorState with(InventoryRecord declared) {
        return changed(d -> d.inventory = declared);
    }

    CoordinatorState withReleases(SortedMap<String, Release> all) {
        return changed(d -> d.releases = all);
    }

    CoordinatorState withPlans(SortedMap<String, Plan> all, List<String> order) {
        return changed(d -> {
            d.plans = all;
            d.planOrder = order;
        });
    }

    public CoordinatorState withRollouts(SortedMap<String, RolloutState> all, List<String> order) {
        return changed(d -> {
            d.rollouts = all;
            d.rolloutOrder = order;
        });
    }

    CoordinatorState withRequests(SortedMap<String, String> all, List<String> order) {
        return changed(d -> {
            d.requests = all;
            d.requestOrder = order;
        });
    }

    CoordinatorState withNotes(SortedMap<String, List<NoteRecord>> all) {
        return changed(d -> d.notes = all);
    }

    CoordinatorState withCoordinators(SortedMap<String, String> all) {
        return changed(d -> d.coordinators = all);
    }

    public CoordinatorState withClusterFacts(ClusterFacts facts) {
        return changed(d -> d.clusterFacts = facts);
    }

    public CoordinatorState with(Calendar other) {
        return changed(d -> d.calendar = other);
    }

    public CoordinatorState with(Runs other) {
        return changed(d -> d.runs = other);
    }

    private CoordinatorState changed(Consumer<Draft> change) {
        Draft d = new Draft(this);
        change.accept(d);
        return d.state();
    }

    public List<NoteRecord> notes(String product) {
        return notes.getOrDefault(product, List.of());
    }

    public Optional<Release> release(String product, Version version) {
        return releasesOf(product).stream()
                .filter(r -> r.version().equals(version))
                .findFirst();
    }

    public List<Release> releasesOf(String product) {
        return releases.values().stream()
                .filter(r -> r.product().equals(product))
                .sorted(Comparator.comparing(Release::version))
                .toList();
    }

    Optional<ClusterRecord> cluster(String name) {
        return inventory.getClustersList().stream()
                .filter(c -> c.getName().equals(name))
                .findFirst();
    }

    public Optional<RolloutState> active(String cluster) {
        return rollouts.values().stream()
                .filter(r -> r.plan().cluster().equals(cluster) && !r.status().ended())
                .findFirst();
    }

    public Optional<RolloutState> rollout(String id) {
        return Optional.ofNullable(rollouts.get(id));
    }

    public List<RolloutState> inOrder() {
        return rolloutOrder.stream()
                .map(id -> Objects.requireNonNull(rollouts.get(id)))
                .toList();
    }

    private static final class Draft {
        private InventoryRecord inventory;
        private SortedMap<String, Release> releases;
        private SortedMap<String, Plan> plans;
        private SortedMap<String, RolloutState> rollouts;
        private List<String> planOrder;
        private List<String> rolloutOrder;
        private SortedMap<String, String> requests;
        private List<String> requestOrder;
        private SortedMap<String, List<NoteRecord>> notes;
        private SortedMap<String, String> coordinators;
        private ClusterFacts clusterFacts;
        private Calendar calendar;
        private Runs runs;

        Draft(CoordinatorState before) {
            this.inventory = before.inventory;
            this.releases = before.releases;
            this.plans = before.plans;
            this.rollouts = before.rollouts;
            this.planOrder = before.planOrder;
            this.rolloutOrder = before.rolloutOrder;
            this.requests = before.requests;
            this.requestOrder = before.requestOrder;
            this.notes = before.notes;
            this.coordinators = before.coordinators;
            this.clusterFacts = before.clusterFacts;
            this.calendar = before.calendar;
            this.runs = before.runs;
        }

        CoordinatorState state() {
            return new CoordinatorState(
                    inventory,
                    releases,
                    plans,
                    rollouts,
                    planOrder,
                    rolloutOrder,
                    requests,
                    requestOrder,
                    notes,
                    coordinators,
                    clusterFacts,
                    calendar,
                    runs);
        }
    }
}

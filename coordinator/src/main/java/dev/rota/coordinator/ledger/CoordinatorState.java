package dev.rota.coordinator.ledger;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.script.Runs;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The complete replicated state of the coordinator. Immutable.
 *
 * @param releases by {@code product/version}
 * @param plans by id
 * @param rollouts by id
 * @param planOrder ids of plans, oldest first
 * @param rolloutOrder ids of rollouts, oldest first
 * @param requests the subject of each operator request by request id, used to answer retries
 * @param requestOrder ids of remembered requests, oldest first
 * @param notes of each product, by path
 * @param coordinators where agents and operators reach each coordinator, {@code host:port} by name
 * @param clusterFacts cluster state that outlives rollouts
 * @param calendar the windows, freezes and global pause
 * @param runs of scripts
 * @param registry the administrative state
 */
public record CoordinatorState(
        Inventory inventory,
        SortedMap<String, Release> releases,
        SortedMap<String, Plan> plans,
        SortedMap<String, RolloutState> rollouts,
        List<String> planOrder,
        List<String> rolloutOrder,
        SortedMap<String, String> requests,
        List<String> requestOrder,
        SortedMap<String, List<NoteRef>> notes,
        SortedMap<String, String> coordinators,
        ClusterFacts clusterFacts,
        Calendar calendar,
        Runs runs,
        Registry registry) {
    /** The number of retained plans. Older ones are evicted, but a rollout keeps its own. */
    public static final int MAX_PLANS = 200;
    /** The number of retained rollouts. Older ended ones are evicted. */
    public static final int MAX_ROLLOUTS = 200;
    /** The plans of one cluster cover at most this many nodes together, and so do its rollouts. This bounds memory and snapshots. */
    public static final int MAX_NODES_RETAINED = 20_000;
    /** The number of request ids retained for deduplication. */
    public static final int MAX_REQUESTS = 1000;
    /** The catalogue's release limit. The full list must fit into one response. */
    public static final int MAX_RELEASES = 5000;

    public CoordinatorState {
        releases = ImmutableSorted.copyOf(releases);
        plans = ImmutableSorted.copyOf(plans);
        rollouts = ImmutableSorted.copyOf(rollouts);
        requests = ImmutableSorted.copyOf(requests);
        planOrder = List.copyOf(planOrder);
        rolloutOrder = List.copyOf(rolloutOrder);
        requestOrder = List.copyOf(requestOrder);
        notes = ImmutableSorted.copyOfLists(notes);
        coordinators = ImmutableSorted.copyOf(coordinators);
    }

    /** The state before the first entry. */
    public static CoordinatorState empty() {
        return new CoordinatorState(
                new Inventory(List.of()),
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
                Runs.none(),
                Registry.EMPTY);
    }

    CoordinatorState with(Inventory declared) {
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

    CoordinatorState withNotes(SortedMap<String, List<NoteRef>> all) {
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

    public CoordinatorState with(Registry other) {
        return changed(d -> d.registry = other);
    }

    private CoordinatorState changed(Consumer<Draft> change) {
        Draft d = new Draft(this);
        change.accept(d);
        return d.state();
    }

    /** The notes of a product, by path. */
    public List<NoteRef> notes(String product) {
        return notes.getOrDefault(product, List.of());
    }

    public Optional<Release> release(String product, Version version) {
        return releasesOf(product).stream()
                .filter(r -> r.version().equals(version))
                .findFirst();
    }

    /** All releases of a product, by version. */
    public List<Release> releasesOf(String product) {
        return releases.values().stream()
                .filter(r -> r.product().equals(product))
                .sorted(Comparator.comparing(Release::version))
                .toList();
    }

    /** The rollout of a cluster that has not ended. */
    public Optional<RolloutState> active(String cluster) {
        return rollouts.values().stream()
                .filter(r -> r.plan().cluster().equals(cluster) && !r.status().ended())
                .findFirst();
    }

    public Optional<RolloutState> rollout(String id) {
        return Optional.ofNullable(rollouts.get(id));
    }

    /** All rollouts, oldest first. */
    public List<RolloutState> inOrder() {
        return rolloutOrder.stream()
                .map(id -> Objects.requireNonNull(rollouts.get(id)))
                .toList();
    }

    /** A mutable copy from which a changed state is built. */
    private static final class Draft {
        private Inventory inventory;
        private SortedMap<String, Release> releases;
        private SortedMap<String, Plan> plans;
        private SortedMap<String, RolloutState> rollouts;
        private List<String> planOrder;
        private List<String> rolloutOrder;
        private SortedMap<String, String> requests;
        private List<String> requestOrder;
        private SortedMap<String, List<NoteRef>> notes;
        private SortedMap<String, String> coordinators;
        private ClusterFacts clusterFacts;
        private Calendar calendar;
        private Runs runs;
        private Registry registry;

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
            this.registry = before.registry;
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
                    runs,
                    registry);
        }
    }
}

package dev.rota.coordinator.ledger;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Runs;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.immutables.value.Value;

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
@Value.Builder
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
        Registry registry)
        implements WithCoordinatorState {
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
        return withInventory(declared);
    }

    CoordinatorState withPlans(SortedMap<String, Plan> all, List<String> order) {
        return withPlans(all).withPlanOrder(order);
    }

    public CoordinatorState withRollouts(SortedMap<String, RolloutState> all, List<String> order) {
        return withRollouts(all).withRolloutOrder(order);
    }

    CoordinatorState withRequests(SortedMap<String, String> all, List<String> order) {
        return withRequests(all).withRequestOrder(order);
    }

    public CoordinatorState with(Calendar other) {
        return withCalendar(other);
    }

    public CoordinatorState with(Runs other) {
        return withRuns(other);
    }

    public CoordinatorState with(Registry other) {
        return withRegistry(other);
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

    /** The rollout of a cluster that has not ended. Of several, it is the first in its {@link ClusterQueue}. */
    public Optional<RolloutState> active(String cluster) {
        return rollouts.values().stream()
                .filter(r -> r.plan().cluster().equals(cluster) && !r.status().ended())
                .min(ClusterQueue.ORDER);
    }

    /** The run whose current step has started this rollout. */
    public Optional<Run> runOf(String rolloutId) {
        return runs.all().stream()
                .filter(run -> run.attempt().map(requests::get).equals(Optional.of(rolloutId))
                        || run.work()
                                .filter(work -> work.rollout().equals(rolloutId))
                                .isPresent())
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

    /** The rollouts of one cluster, oldest first. */
    public Stream<RolloutState> rolloutsOf(String cluster) {
        return inOrder().stream().filter(r -> r.plan().cluster().equals(cluster));
    }

    /** The rollout of a cluster that began last. */
    public Optional<RolloutState> last(String cluster) {
        return rolloutsOf(cluster).reduce((earlier, later) -> later);
    }
}

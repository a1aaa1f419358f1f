package dev.rota.coordinator.plan.data;

import static java.util.stream.Collectors.joining;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.inventory.DataPlace.State;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.plan.ComposeProject;
import dev.rota.coordinator.plan.PlannedMounts;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Where a plan's application keeps its data. The plan's basis records that, because the product cannot be asked once it is down. */
public final class DataInventory {
    private static final String PLACES = "the places of the data";
    private static final String ACCEPTED = "the accepted places of the data";
    private static final String UNKNOWN = "unknown places";

    private DataInventory() {}

    /**
     * The plan with its inventory. A restore has that of the rollout which made the backup, if that recorded one.
     *
     * @param accepted the names that operators have accepted for the cluster
     * @param rollouts finds the plan of a rollout
     */
    public static Plan recorded(
            Plan plan,
            Map<String, NodeObservation> view,
            Set<String> accepted,
            Function<String, Optional<Plan>> rollouts) {
        List<DataPlace> places = restores(plan)
                ? plan.hops().stream()
                        .flatMap(hop -> hop.rollbackOf().stream())
                        .flatMap(source -> rollouts.apply(source.rollout()).stream())
                        .map(DataInventory::of)
                        .filter(earlier -> !earlier.isEmpty())
                        .findFirst()
                        .orElseGet(() -> reported(view.values()))
                : surveyed(plan, view);
        SortedMap<String, String> basis = new TreeMap<>(plan.basis());
        if (!places.isEmpty()) {
            basis.put(
                    PLACES,
                    places.stream()
                            .map(place -> String.join("|", place.state().label(), place.name(), place.detail()))
                            .collect(joining("\n")));
        }
        if (!accepted.isEmpty()) {
            basis.put(ACCEPTED, accepted.stream().sorted().collect(joining("\n")));
        }
        return plan.withBasis(basis);
    }

    public static boolean isEntry(String key) {
        return key.equals(PLACES) || key.equals(ACCEPTED);
    }

    /** The recorded places, without the mounts of a Compose service. */
    public static List<DataPlace> of(Plan plan) {
        Stream<DataPlace> own = lines(plan, PLACES)
                .map(line -> line.split("\\|", 3))
                .map(fields -> new DataPlace(State.of(fields[0]), fields[1], fields[2]));
        Stream<DataPlace> databases =
                ComposeProject.unrestoredDatabases(plan).stream().map(name -> new DataPlace(State.UNCOVERED, name, ""));
        return merged(Stream.concat(own, databases));
    }

    /** The names that were accepted when the plan was made. */
    public static Set<String> accepted(Plan plan) {
        return Set.copyOf(lines(plan, ACCEPTED).toList());
    }

    /** The places that a restore would leave as they are, although they may not fit. */
    public static List<DataPlace> uncovered(Plan plan, Set<String> accepted) {
        return unaccepted(of(plan), State.UNCOVERED, accepted);
    }

    /** The names of all that a restore would not return, including the Compose mounts that are skipped or shared. */
    public static List<String> unrestored(Plan plan) {
        return Stream.concat(
                        PlannedMounts.unrestored(plan).stream(),
                        uncovered(plan, Set.of()).stream().map(DataPlace::name))
                .distinct()
                .toList();
    }

    /** The uncovered places that stand in the way of the plan's own rollback. */
    public static List<DataPlace> preventingRollback(Plan plan, Set<String> accepted) {
        boolean needsBackup = RollbackFeasibility.afterEachBatch(plan).contains(Reversibility.WITH_RESTORE);
        return needsBackup ? uncovered(plan, accepted) : List.of();
    }

    /** The places that the plan itself would leave out or drop. A survey outranks the record, because transient data comes and goes. */
    public static List<DataPlace> atRisk(
            Plan plan, Optional<Map<String, NodeObservation>> survey, Set<String> accepted) {
        return restores(plan)
                ? uncovered(plan, accepted)
                : unaccepted(
                        survey.map(view -> surveyed(plan, view)).orElseGet(() -> of(plan)), State.TRANSIENT, accepted);
    }

    /** A place that is not covered now, and that the plan does not know as such. A restore keeps the inventory of its backup. */
    public static Optional<DataPlace> uncoveredSince(Plan plan, Map<String, NodeObservation> view) {
        List<String> known =
                uncovered(plan, Set.of()).stream().map(DataPlace::name).toList();
        boolean backsUp = !restores(plan) && !plan.nodesWith(Phase.BACKUP).isEmpty();
        return unaccepted(reported(view.values()), State.UNCOVERED, Set.copyOf(known)).stream()
                .filter(any -> backsUp)
                .findFirst();
    }

    /** The places that a stop of these nodes would drop. */
    public static List<DataPlace> transientIn(Collection<NodeObservation> nodes, Set<String> accepted) {
        return unaccepted(reported(nodes), State.TRANSIENT, accepted);
    }

    /** In an upgrade, the phase {@code restore} only adapts a node to the migrated data. */
    public static boolean restores(Plan plan) {
        return !(plan.operation() instanceof Operation.Upgrade)
                && !plan.nodesWith(Phase.RESTORE).isEmpty();
    }

    private static List<DataPlace> surveyed(Plan plan, Map<String, NodeObservation> view) {
        Set<String> stopped = isRoutine(plan) ? plan.nodesWith(Phase.STOP) : Set.of();
        Stream<DataPlace> dropped =
                reported(view.values().stream()
                                .filter(o -> stopped.contains(o.node()))
                                .toList())
                        .stream()
                        .filter(place -> place.state() == State.TRANSIENT);
        if (plan.nodesWith(Phase.BACKUP).isEmpty()) {
            return dropped.toList();
        }
        Stream<DataPlace> lasting = reported(view.values()).stream().filter(place -> place.state() != State.TRANSIENT);
        return merged(Stream.of(lasting, unanswered(view).stream(), dropped).flatMap(Function.identity()));
    }

    /** A recovery must not wait for an answer about data that was never meant to last. */
    private static boolean isRoutine(Plan plan) {
        return !plan.operation().recovers() && !plan.returnsToLastGood();
    }

    /** The nodes share their configuration, so one that answers speaks for a stopped one. */
    private static Optional<DataPlace> unanswered(Map<String, NodeObservation> view) {
        List<Survey> surveys =
                view.values().stream().flatMap(o -> o.survey().stream()).toList();
        boolean allFailed = !surveys.isEmpty()
                && surveys.stream().noneMatch(survey -> survey.error().isEmpty());
        return allFailed ? Optional.of(new DataPlace(State.UNCOVERED, UNKNOWN, "the survey failed")) : Optional.empty();
    }

    private static List<DataPlace> reported(Collection<NodeObservation> nodes) {
        return merged(nodes.stream()
                .sorted(Comparator.comparing(NodeObservation::node))
                .flatMap(o -> o.survey().stream())
                .flatMap(survey -> survey.places().stream()));
    }

    /** Lists a place once, although several nodes report it. */
    private static List<DataPlace> merged(Stream<DataPlace> places) {
        Set<DataPlace> distinct =
                new TreeSet<>(Comparator.comparing(DataPlace::state).thenComparing(DataPlace::name));
        places.forEach(distinct::add);
        return List.copyOf(distinct);
    }

    private static List<DataPlace> unaccepted(List<DataPlace> places, State state, Set<String> accepted) {
        return places.stream()
                .filter(place -> place.state() == state && !accepted.contains(place.name()))
                .toList();
    }

    private static Stream<String> lines(Plan plan, String key) {
        return plan.basis().getOrDefault(key, "").lines();
    }
}

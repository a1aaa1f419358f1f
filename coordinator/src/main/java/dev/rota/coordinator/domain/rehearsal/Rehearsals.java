package dev.rota.coordinator.domain.rehearsal;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The retained rehearsals of all clusters. Immutable.
 *
 * @param all by id
 */
public record Rehearsals(SortedMap<String, Rehearsal> all) {
    public static final Rehearsals NONE = new Rehearsals(TreePMap.empty());

    public static final int MAX_PER_CLUSTER = 20;

    public Optional<Rehearsal> find(String id) {
        return Optional.ofNullable(all.get(id));
    }

    /** The rehearsals of a cluster, newest first. */
    public List<Rehearsal> of(String cluster) {
        return all.values().stream()
                .filter(r -> r.cluster().equals(cluster))
                .sorted(Comparator.comparingLong(Rehearsal::sequence).reversed())
                .toList();
    }

    /** The running rehearsal of a cluster. There is at most one. */
    public Optional<Rehearsal> running(String cluster) {
        return of(cluster).stream().filter(Rehearsal::running).findFirst();
    }

    public long nextSequence() {
        return all.values().stream().mapToLong(Rehearsal::sequence).max().orElse(0) + 1;
    }

    /** The trials of a plan's hop with the plan's recipe, newest first. */
    public List<HopTrial> trials(Plan plan, PlannedHop hop) {
        return trials(plan.cluster(), hop.from(), hop.to(), hop.artifact().sha256())
                .filter(t -> t.rehearsal().recipeDigest().equals(plan.recipeDigest()))
                .toList();
    }

    /** The newest of {@link #trials(Plan, PlannedHop)} that passed or failed. */
    public Optional<HopTrial> verdict(Plan plan, PlannedHop hop) {
        return verdict(trials(plan, hop).stream());
    }

    /** The failures of a hop that were not overridden. A node's data can cause one, so only a pass on the same node lifts it. */
    public List<HopTrial> failures(Plan plan, PlannedHop hop) {
        return failures(trials(plan, hop).stream());
    }

    private static List<HopTrial> failures(Stream<HopTrial> newestFirst) {
        Map<String, HopTrial> byNode = new TreeMap<>();
        newestFirst
                .filter(t -> t.passed() || t.failed())
                .forEach(t -> byNode.putIfAbsent(t.rehearsal().node(), t));
        return byNode.values().stream()
                .filter(t -> t.failed() && t.rehearsal().override().isEmpty())
                .toList();
    }

    /**
     * The trial that found schema changes which break old nodes, or that the releases do not work together, unless a later one
     * disproved that. Such a finding comes from the release
     * and the data, so it outlasts a change of the recipe.
     */
    public Optional<HopTrial> hazard(String cluster, Version from, Version to, String artifactSha256) {
        return trials(cluster, from, to, artifactSha256)
                .filter(HopTrial::decidesSchema)
                .findFirst()
                .filter(t -> !t.breakingChanges().isEmpty())
                .or(() -> denial(trials(cluster, from, to, artifactSha256), HopTrial::together));
    }

    /** The trial that found that a rollback needs the backup, unless a later one disproved that. */
    public Optional<HopTrial> conversion(String cluster, Version from, Version to, String artifactSha256) {
        return denial(trials(cluster, from, to, artifactSha256), HopTrial::rollback);
    }

    /** Ignores trials with breaking schema changes: their answer only repeats that hazard, and must not outlast it. */
    private static Optional<HopTrial> denial(Stream<HopTrial> newestFirst, Function<HopTrial, Answer> question) {
        return newestFirst
                .filter(t -> question.apply(t).verdict() != Verdict.UNANSWERED
                        && t.breakingChanges().isEmpty())
                .findFirst()
                .filter(t -> question.apply(t).verdict() == Verdict.NO);
    }

    private Stream<HopTrial> trials(String cluster, Version from, Version to, String artifactSha256) {
        return of(cluster).stream()
                .flatMap(Rehearsals::trials)
                .filter(t -> t.hop().from().equals(from)
                        && t.hop().to().equals(to)
                        && t.hop().artifactSha256().equals(artifactSha256));
    }

    private static Stream<HopTrial> trials(Rehearsal rehearsal) {
        return IntStream.range(0, rehearsal.hops().size()).mapToObj(i -> new HopTrial(rehearsal, i));
    }

    private static Optional<HopTrial> verdict(Stream<HopTrial> newestFirst) {
        return newestFirst.filter(t -> t.passed() || t.failed()).findFirst();
    }

    /** Adds or replaces a rehearsal. Beyond the cluster's limit, drops the oldest of those with the lowest weight. */
    public Rehearsals with(Rehearsal rehearsal) {
        TreePMap<String, Rehearsal> more = TreePMap.fromSortedMap(all).plus(rehearsal.id(), rehearsal);
        Rehearsals added = new Rehearsals(more);
        List<Rehearsal> own = added.of(rehearsal.cluster());
        if (own.size() <= MAX_PER_CLUSTER) {
            return added;
        }
        Rehearsal dropped = own.stream()
                .skip(1)
                .min(Comparator.comparingInt(added::weight).thenComparingLong(Rehearsal::sequence))
                .orElseThrow();
        return new Rehearsals(more.minus(dropped.id()));
    }

    /** Keeps only the rehearsals of matching clusters. */
    public Rehearsals retaining(Predicate<String> cluster) {
        return new Rehearsals(TreePMap.fromSortedMap(all)
                .minusAll(all.values().stream()
                        .filter(r -> !cluster.test(r.cluster()))
                        .map(Rehearsal::id)
                        .toList()));
    }

    /** 2 if it restricts plans, 1 if it has the verdict on a hop and node, else 0. */
    private int weight(Rehearsal rehearsal) {
        return trials(rehearsal).mapToInt(this::trialWeight).max().orElse(0);
    }

    private int trialWeight(HopTrial trial) {
        Rehearsal own = trial.rehearsal();
        Rehearsal.Hop hop = trial.hop();
        Predicate<HopTrial> same = t -> t.rehearsal().id().equals(own.id());
        boolean hazard = hazard(own.cluster(), hop.from(), hop.to(), hop.artifactSha256())
                .filter(same)
                .or(() -> conversion(own.cluster(), hop.from(), hop.to(), hop.artifactSha256())
                        .filter(same))
                .isPresent();
        List<HopTrial> alike = trials(own.cluster(), hop.from(), hop.to(), hop.artifactSha256())
                .filter(t -> t.rehearsal().recipeDigest().equals(own.recipeDigest()))
                .toList();
        if (hazard || failures(alike.stream()).stream().anyMatch(same)) {
            return 2;
        }
        // Dropping the newest verdict on a node would revive an older failure there.
        Stream<HopTrial> onItsNode =
                alike.stream().filter(t -> t.rehearsal().node().equals(own.node()));
        return verdict(onItsNode).filter(same).isPresent() ? 1 : 0;
    }
}

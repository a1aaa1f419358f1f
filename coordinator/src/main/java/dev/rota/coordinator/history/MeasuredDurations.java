package dev.rota.coordinator.history;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.layout.DurationBounds;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Derives phase durations from retained rollouts. */
public final class MeasuredDurations {
    /** The number of recent samples per phase. A larger cluster uses one per node, because some nodes are slower. */
    private static final int NEWEST = 9;

    private static final long TENTH_MS = 100;

    private MeasuredDurations() {}

    /** The kind of work. The same phase takes a different time in each kind. */
    public enum What {
        /** The product is upgraded or restarted. */
        PRODUCT,
        /** Modules are loaded while the product runs. */
        MODULES,
        /** A changed configuration is activated. */
        CONFIGURATION,
        /** The packages of the operating systems are updated while the product is stopped. */
        PACKAGES;

        public static What of(Plan plan) {
            return of(plan.operation().kind());
        }

        /** The measurements that apply to an operation. */
        public static What of(OperationKind kind) {
            return switch (kind) {
                case UPGRADE, ROLLBACK, RESTORE, RESTART, BACKUP, REPAIR, FINALIZE, SELF_UPGRADE -> PRODUCT;
                case RELOAD -> MODULES;
                case RECONFIGURE -> CONFIGURATION;
                case PATCH -> PACKAGES;
            };
        }

        /** Whether a plan's phase is a valid sample. Stopping and starting take the same time whatever is installed in between. */
        private boolean counts(Plan plan, Phase phase) {
            What other = of(plan);
            return this == other || (this != MODULES && other != MODULES && !Patch.PHASES.contains(phase));
        }
    }

    /**
     * The recent durations of a phase.
     *
     * @param runs in ascending order; at least one
     * @param own whether they were measured in this cluster, rather than in others with the same product
     */
    public record Took(List<Duration> runs, boolean own) {
        public Took {
            runs = List.copyOf(runs);
        }

        /** The typical duration. */
        public Duration median() {
            return runs.get(runs.size() / 2);
        }

        /**
         * An upper estimate, rounded up to a tenth of a second: the slowest sample plus a margin. The margin is 25% with nine or more
         * samples. Fewer samples predict less, so it grows to 100% for one or two.
         */
        public Duration most() {
            Duration slowest = runs.get(runs.size() - 1);
            Duration margin = slowest.multipliedBy(NEWEST).dividedBy(4L * Math.min(NEWEST, runs.size()));
            Duration most = slowest.plus(margin.compareTo(slowest) > 0 ? slowest : margin);
            return Duration.ofMillis((most.toMillis() + TENTH_MS - 1) / TENTH_MS * TENTH_MS);
        }
    }

    /**
     * The samples of each phase, from this cluster or else from others with the same product.
     *
     * @param what the kind of rollouts to sample
     */
    public static SortedMap<Phase, Took> times(CoordinatorState s, Inventory.Cluster cluster, What what) {
        return of(s, cluster, what, MeasuredDurations::took);
    }

    /** The medians of {@link #times}. */
    public static Map<Phase, Duration> phases(CoordinatorState s, Inventory.Cluster cluster, What what) {
        Map<Phase, Duration> medians = new EnumMap<>(Phase.class);
        times(s, cluster, what).forEach((phase, took) -> medians.put(phase, took.median()));
        return medians;
    }

    /** Upper estimates for the phases in {@link #times}, and for the time a node takes to become healthy. */
    public static DurationBounds longest(CoordinatorState s, Inventory.Cluster cluster, What what) {
        SortedMap<Phase, Duration> phases = new TreeMap<>();
        times(s, cluster, what).forEach((phase, took) -> phases.put(phase, took.most()));
        Took settling = of(s, cluster, what, MeasuredDurations::settled).get(Phase.VERIFY);
        return new DurationBounds(phases, Optional.ofNullable(settling).map(Took::most));
    }

    private static SortedMap<Phase, Took> of(
            CoordinatorState s,
            Inventory.Cluster cluster,
            What what,
            BiFunction<RolloutState, StepRecord, Optional<Duration>> time) {
        Map<Phase, List<Duration>> product = new EnumMap<>(Phase.class);
        Map<Phase, List<Duration>> own = new EnumMap<>(Phase.class);
        for (RolloutState r : s.inOrder()) {
            // The clusters of the product "compose" run unrelated applications.
            if (!r.plan().product().equals(cluster.recipe())
                    || (cluster.recipe().equals(Recipes.COMPOSE)
                            && !r.plan().cluster().equals(cluster.name()))) {
                continue;
            }
            for (StepRecord step : r.history()) {
                time.apply(r, step)
                        .filter(took -> what.counts(r.plan(), step.phase()))
                        .ifPresent(took -> {
                            product.computeIfAbsent(step.phase(), p -> new ArrayList<>())
                                    .add(took);
                            if (r.plan().cluster().equals(cluster.name())) {
                                own.computeIfAbsent(step.phase(), p -> new ArrayList<>())
                                        .add(took);
                            }
                        });
            }
        }
        SortedMap<Phase, Took> chosen = new TreeMap<>();
        int count = Math.max(NEWEST, cluster.nodes().size());
        product.forEach((phase, took) -> chosen.put(phase, new Took(newest(took, count), false)));
        own.forEach((phase, took) -> chosen.put(phase, new Took(newest(took, count), true)));
        return chosen;
    }

    private static Optional<Duration> took(RolloutState r, StepRecord step) {
        return Optional.of(Duration.between(step.startedAt(), step.finishedAt()))
                .filter(t -> step.gate().isEmpty() && forward(step) && !t.isNegative());
    }

    /** The time that a health gate took beyond its initial delay and stability period. */
    private static Optional<Duration> settled(RolloutState r, StepRecord step) {
        if (step.gate().filter(g -> g == GatePurpose.VERIFY).isEmpty() || !forward(step)) {
            return Optional.empty();
        }
        HealthCheck check = r.plan().batches().get(step.batch()).lane(step.node()).stream()
                .flatMap(lane -> lane.steps().stream())
                .filter(planned -> planned.phase() == Phase.VERIFY)
                .map(Plan.PlannedStep::check)
                .findFirst()
                .orElse(HealthCheck.STABLE);
        Duration more = Duration.between(step.startedAt(), step.finishedAt())
                .minus(check.initial(r.plan().gate()))
                .minus(check.stable(r.plan().gate()));
        return Optional.of(more.isNegative() ? Duration.ZERO : more);
    }

    private static boolean forward(StepRecord step) {
        return !step.back() && !step.undo() && step.outcome() == StepReport.Outcome.DONE;
    }

    /** Truncates to milliseconds, the precision of stored plans. */
    private static List<Duration> newest(List<Duration> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size()).stream()
                .map(took -> Duration.ofMillis(took.toMillis()))
                .sorted()
                .toList();
    }
}

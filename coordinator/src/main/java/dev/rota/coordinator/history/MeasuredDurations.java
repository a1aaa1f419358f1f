package dev.rota.coordinator.history;

import dev.rota.contract.OperationKind;
import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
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
    /** So many of the newest runs of a phase are looked at; in a larger cluster one for each node, since some are slower. */
    private static final int NEWEST = 9;

    private static final long TENTH_MS = 100;

    private MeasuredDurations() {}

    /** What rollouts do to the nodes: the same phase takes another time in each. */
    public enum What {
        /** The product is upgraded or restarted. */
        PRODUCT,
        /** Modules are loaded while the product runs. */
        MODULES,
        /** The packages of the operating systems are updated while the product is stopped. */
        PACKAGES;

        /** What a plan does. */
        public static What of(Plan plan) {
            return of(plan.operation().kind());
        }

        /** The measurements that apply to an operation. */
        public static What of(OperationKind kind) {
            return switch (kind) {
                case UPGRADE, ROLLBACK, RESTORE, RESTART, REPAIR, FINALIZE, SELF_UPGRADE -> PRODUCT;
                case RELOAD -> MODULES;
                case PATCH -> PACKAGES;
            };
        }

        /** Nodes stop and start alike whatever is installed in between. */
        private boolean counts(Plan plan, Phase phase) {
            What other = of(plan);
            return this == other || (this != MODULES && other != MODULES && !Patch.PHASES.contains(phase));
        }
    }

    /**
     * How long the newest runs of a phase took.
     *
     * @param runs the shortest first; at least one
     * @param own they were run in the cluster itself; else in others with its product
     */
    public record Took(List<Duration> runs, boolean own) {
        /** Copies the list. */
        public Took {
            runs = List.copyOf(runs);
        }

        /** As long as it takes as a rule. */
        public Duration median() {
            return runs.get(runs.size() / 2);
        }

        /**
         * As long as it may well take, in whole tenths of a second: the slowest run and a margin. With nine runs or more that is a
         * quarter of it; the fewer there are the less they say about the next one, so that it grows to as much again for one or two.
         */
        public Duration most() {
            Duration slowest = runs.get(runs.size() - 1);
            Duration margin = slowest.multipliedBy(NEWEST).dividedBy(4L * Math.min(NEWEST, runs.size()));
            Duration most = slowest.plus(margin.compareTo(slowest) > 0 ? slowest : margin);
            return Duration.ofMillis((most.toMillis() + TENTH_MS - 1) / TENTH_MS * TENTH_MS);
        }
    }

    /**
     * By phase: in the cluster where it has been run there, else in others with its product.
     *
     * @param what only what such rollouts do counts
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

    /** What phases may well take by {@link #times}, and a node to become well. */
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
            if (!r.plan().product().equals(cluster.recipe())) {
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

    /** What a health gate took beyond what it had to wait. */
    private static Optional<Duration> settled(RolloutState r, StepRecord step) {
        if (step.gate().filter(g -> g == GatePurpose.VERIFY).isEmpty() || !forward(step)) {
            return Optional.empty();
        }
        Duration more = Duration.between(step.startedAt(), step.finishedAt())
                .minus(r.plan().gate().initial())
                .minus(r.plan().gate().stable());
        return Optional.of(more.isNegative() ? Duration.ZERO : more);
    }

    private static boolean forward(StepRecord step) {
        return !step.back() && !step.undo() && step.outcome() == StepReport.Outcome.DONE;
    }

    /** In milliseconds, as plans are kept. */
    private static List<Duration> newest(List<Duration> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size()).stream()
                .map(took -> Duration.ofMillis(took.toMillis()))
                .sorted()
                .toList();
    }
}

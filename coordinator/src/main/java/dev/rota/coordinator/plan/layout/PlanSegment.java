package dev.rota.coordinator.plan.layout;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The batches between two safe points, which the calendar admits as a unit. Announcements and backups belong to the
 * following turn so that they are fresh. Undo and cleanup batches belong to the preceding segment.
 *
 * @param first index of its first batch
 * @param end the index after its last batch
 * @param touches whether it changes what the nodes run or how they serve; if not, it may run at any time
 * @param forward the upper estimate of its duration
 * @param back the upper estimate for rolling back its slowest node
 */
public record PlanSegment(int first, int end, boolean touches, Duration forward, Duration back) {
    /** The allowed delay between an opening and the first turn. The admission must be committed first, possibly after a leader change. */
    private static final Duration SPARE = Duration.ofSeconds(10);

    private static final Set<Phase> AHEAD = EnumSet.of(Phase.PREPARE_COPY, Phase.STAGE, Phase.CHECK);
    private static final Set<Phase> LEADS = EnumSet.of(Phase.ANNOUNCE, Phase.BACKUP);
    /** Phases that only one node runs at a time. Nodes with parallel turns wait. */
    private static final Set<Phase> ALONE = EnumSet.of(Phase.LEAVE, Phase.JOIN);

    private static final Set<Phase> GOES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.RELOAD);

    /** All segments of a plan, in order. */
    public static List<PlanSegment> of(Plan plan) {
        List<PlanSegment> all = new ArrayList<>();
        for (int first = 0; first < plan.batches().size(); ) {
            PlanSegment next = from(plan, first);
            all.add(next);
            first = next.end();
        }
        return List.copyOf(all);
    }

    /** The segment from this batch to its end. The batch may be inside a segment, because the rollout may have paused there. */
    public static PlanSegment from(Plan plan, int first) {
        int end = first + 1;
        while (end < plan.batches().size() && continuesSegment(plan, end)) {
            end++;
        }
        List<Batch> batches = plan.batches().subList(first, end);
        return new PlanSegment(
                first,
                end,
                batches.stream().anyMatch(PlanSegment::touches),
                batches.stream()
                        .map(b -> takes(plan, b, s -> true))
                        .reduce(Duration.ZERO, Duration::plus)
                        .plus(MetricCheckpoint.observation(plan, first, end)),
                batches.stream()
                        .map(b -> takes(plan, b, PlanSegment::isUndone).minus(watch(plan, b.steps())))
                        .reduce(Duration.ZERO, Duration::plus));
    }

    /** Whether a batch belongs to the same segment as the previous one. */
    public static boolean continuesSegment(Plan plan, int batch) {
        if (batch == 0 || plan.beginsHop(batch)) {
            return false;
        }
        Batch before = plan.batches().get(batch - 1);
        Batch b = plan.batches().get(batch);
        return !b.safePoint() || settles(b) || leads(plan, batch - 1) || (!touches(before) && !touches(b));
    }

    /** Whether the batch only announces and backs up. Such a batch precedes a turn and takes nothing out of service. */
    public static boolean leads(Plan plan, int batch) {
        return plan.batches().get(batch).steps().allMatch(PlanSegment::leads);
    }

    /** Whether the step announces, backs up or runs the command before a turn. */
    public static boolean leads(PlannedStep s) {
        return (LEADS.contains(s.phase()) || s.phase() == Phase.BEFORE_TURN) && !s.undo();
    }

    /** The time needed to finish a node's turn from this step, plus the time to roll the whole turn back. */
    public static Duration turn(Plan plan, List<PlannedStep> lane, int step) {
        return sum(plan, lane.subList(step, lane.size()), s -> true)
                .plus(sum(plan, lane, PlanSegment::isUndone))
                .minus(watch(plan, lane.stream()));
    }

    /** The time that must remain in the window when the segment starts. */
    public Duration needs() {
        return forward.plus(back);
    }

    /** The shortest opening that fits the segment. */
    public Duration room() {
        return needs().plus(SPARE);
    }

    /** The watch of a reload's canary, which the rollback of its turn does not repeat. */
    private static Duration watch(Plan plan, Stream<PlannedStep> steps) {
        boolean watched = plan.reload().isPresent()
                && !plan.operation().recovers()
                && steps.anyMatch(s -> s.phase() == Phase.VERIFY && s.check() == HealthCheck.STABLE);
        return watched ? plan.gate().stable() : Duration.ZERO;
    }

    private static boolean touches(Batch b) {
        return !settles(b) && b.steps().anyMatch(s -> !AHEAD.contains(s.phase()));
    }

    /** Whether the batch has only compensations, cleanup steps and copies. */
    private static boolean settles(Batch b) {
        return b.steps().allMatch(s -> s.undo() || s.phase() == Phase.CLEANUP || s.phase() == Phase.COPY);
    }

    private static boolean isUndone(PlannedStep s) {
        return Plan.TURN_PHASES.contains(s.phase()) && !s.undo();
    }

    /** The longest lane, plus the waits for serialized phases and the stability period before each node leaves service. */
    private static Duration takes(Plan plan, Batch b, Predicate<PlannedStep> counts) {
        boolean goesOut = b.steps().anyMatch(s -> GOES_OUT.contains(s.phase()) && !s.undo());
        Duration well = goesOut ? plan.monitoringPolicy().betweenStable() : Duration.ZERO;
        Duration longest = longest(plan, b, counts);
        Duration alone = longest(plan, b, counts.and(s -> ALONE.contains(s.phase())));
        return longest.plus(well)
                .plus(alone.plus(well).multipliedBy(Math.max(0, b.lanes().size() - 1)));
    }

    private static Duration longest(Plan plan, Batch b, Predicate<PlannedStep> counts) {
        return b.lanes().stream()
                .map(l -> sum(plan, l.steps(), counts))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static Duration sum(Plan plan, List<PlannedStep> steps, Predicate<PlannedStep> counts) {
        return steps.stream().filter(counts).map(s -> atMost(plan, s)).reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration atMost(Plan plan, PlannedStep s) {
        if (s.check() == HealthCheck.WATCH) {
            return plan.gate().stable();
        }
        // The allowance of verify includes a stable time, which is the watch's here.
        Duration watched = plan.gate().stable().minus(s.check().stable(plan.gate()));
        return plan.options()
                .binding()
                .map(w -> w.atMost().get(s.phase()))
                .map(time -> time.minus(watched))
                .or(s::estimate)
                .orElseGet(() -> s.within().plus(watch(plan, Stream.of(s))));
    }
}

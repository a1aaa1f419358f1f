package dev.rota.coordinator.plan.layout;

import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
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
 * @param end index behind its last
 * @param touches it changes what the nodes run, or how they serve; else it may run at any time
 * @param forward the upper estimate of its duration
 * @param back the upper estimate for rolling back its slowest node
 */
public record PlanSegment(int first, int end, boolean touches, Duration forward, Duration back) {
    /** A turn may begin so much after the opening: that has to be committed first, maybe by another coordinator that has to take over. */
    private static final Duration SPARE = Duration.ofSeconds(10);

    private static final Set<Phase> AHEAD = EnumSet.of(Phase.STAGE, Phase.CHECK);
    private static final Set<Phase> LEADS = EnumSet.of(Phase.ANNOUNCE, Phase.BACKUP);
    /** One node at a time does these; others that take their turns beside it wait. */
    private static final Set<Phase> ALONE = EnumSet.of(Phase.LEAVE, Phase.JOIN);

    private static final Set<Phase> GOES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.RELOAD);
    /** Phases there is something to take back of. */
    private static final Set<Phase> TAKEN_BACK = EnumSet.of(
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.INSTALL,
            Phase.MIGRATE,
            Phase.RESTORE,
            Phase.RELOAD,
            Phase.START,
            Phase.JOIN,
            Phase.VERIFY,
            Phase.UNDRAIN);

    /** All stretches of a plan, in order. */
    public static List<PlanSegment> of(Plan plan) {
        List<PlanSegment> all = new ArrayList<>();
        for (int first = 0; first < plan.batches().size(); ) {
            PlanSegment next = from(plan, first);
            all.add(next);
            first = next.end();
        }
        return List.copyOf(all);
    }

    /** The stretch that begins with that batch, which need not be the first of its stretch: the run may have paused there. */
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
                        .map(b -> takes(plan, b, PlanSegment::isTakenBack))
                        .reduce(Duration.ZERO, Duration::plus));
    }

    /** Whether a batch belongs to the same stretch as the one before it. */
    public static boolean continuesSegment(Plan plan, int batch) {
        if (batch == 0 || plan.beginsHop(batch)) {
            return false;
        }
        Batch before = plan.batches().get(batch - 1);
        Batch b = plan.batches().get(batch);
        return !b.safePoint() || settles(b) || leads(plan, batch - 1) || (!touches(before) && !touches(b));
    }

    /** Whether all the batch does is to announce and to back up: it leads to a turn, and takes nothing out of service. */
    public static boolean leads(Plan plan, int batch) {
        return steps(plan.batches().get(batch)).allMatch(PlanSegment::leads);
    }

    /** Whether the step announces or backs up. */
    public static boolean leads(PlannedStep s) {
        return LEADS.contains(s.phase()) && !s.undo();
    }

    /** What a node's turn needs from one of its steps on: to go on until the node serves, and as long as it may take to take it back then. */
    public static Duration turn(Plan plan, List<PlannedStep> lane, int step) {
        return sum(plan, lane.subList(step, lane.size()), s -> true).plus(sum(plan, lane, PlanSegment::isTakenBack));
    }

    /** What has to fit between its beginning and the end of the window. */
    public Duration needs() {
        return forward.plus(back);
    }

    /** How long an opening must be for it to be of use. */
    public Duration room() {
        return needs().plus(SPARE);
    }

    private static boolean touches(Batch b) {
        return !settles(b) && steps(b).anyMatch(s -> !AHEAD.contains(s.phase()));
    }

    /** It undoes or cleans up what was done before, and nothing else. */
    private static boolean settles(Batch b) {
        return steps(b).allMatch(s -> s.undo() || s.phase() == Phase.CLEANUP);
    }

    private static boolean isTakenBack(PlannedStep s) {
        return TAKEN_BACK.contains(s.phase()) && !s.undo();
    }

    private static Stream<PlannedStep> steps(Batch b) {
        return b.lanes().stream().flatMap(l -> l.steps().stream());
    }

    /** The longest lane, and what the others wait for each other: before a node goes out, the cluster must have been well for a while. */
    private static Duration takes(Plan plan, Batch b, Predicate<PlannedStep> counts) {
        boolean goesOut = steps(b).anyMatch(s -> GOES_OUT.contains(s.phase()) && !s.undo());
        Duration well = goesOut ? plan.oversight().betweenStable() : Duration.ZERO;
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
        return plan.options()
                .binding()
                .map(w -> w.atMost().get(s.phase()))
                .or(s::estimate)
                .orElse(s.within());
    }
}

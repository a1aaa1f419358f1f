package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Plan.Batch;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

public record Stretch(int first, int end, boolean touches, Duration forward, Duration back) {
    private static final Set<Phase> AHEAD = EnumSet.of(Phase.STAGE, Phase.CHECK);
    private static final Set<Phase> LEADS = EnumSet.of(Phase.ANNOUNCE, Phase.BACKUP);
    private static final Set<Phase> ALONE = EnumSet.of(Phase.LEAVE, Phase.JOIN);

    private static final Set<Phase> GOES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.RELOAD);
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

    public static Stretch from(Plan plan, int first) {
        int end = first + 1;
        while (end < plan.batches().size() && goesOn(plan, end)) {
            end++;
        }
        List<Batch> batches = plan.batches().subList(first, end);
        return new Stretch(
                first,
                end,
                batches.stream().anyMatch(Stretch::touches),
                batches.stream().map(b -> takes(plan, b, s -> true)).reduce(Duration.ZERO, Duration::plus),
                batches.stream().map(b -> takes(plan, b, Stretch::isTakenBack)).reduce(Duration.ZERO, Duration::plus));
    }

    public static boolean goesOn(Plan plan, int batch) {
        if (batch == 0 || plan.beginsHop(batch)) {
            return false;
        }
        Batch before = plan.batches().get(batch - 1);
        Batch b = plan.batches().get(batch);
        return !b.safePoint() || settles(b) || leads(plan, batch - 1) || (!touches(before) && !touches(b));
    }

    public static boolean leads(Plan plan, int batch) {
        return steps(plan.batches().get(batch)).allMatch(Stretch::leads);
    }

    public static boolean leads(PlannedStep s) {
        return LEADS.contains(s.phase()) && !s.undo();
    }

    public static Duration turn(Plan plan, List<PlannedStep> lane, int step) {
        return sum(plan, lane.subList(step, lane.size()), s -> true).plus(sum(plan, lane, Stretch::isTakenBack));
    }

    public Duration needs() {
        return forward.plus(back);
    }

    private static boolean touches(Batch b) {
        return !settles(b) && steps(b).anyMatch(s -> !AHEAD.contains(s.phase()));
    }

    private static boolean settles(Batch b) {
        return steps(b).allMatch(s -> s.undo() || s.phase() == Phase.CLEANUP);
    }

    private static boolean isTakenBack(PlannedStep s) {
        return TAKEN_BACK.contains(s.phase()) && !s.undo();
    }

    private static Stream<PlannedStep> steps(Batch b) {
        return b.lanes().stream().flatMap(l -> l.steps().stream());
    }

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
        return plan.policy()
                .binding()
                .map(w -> w.atMost().get(s.phase()))
                .or(s::estimate)
                .orElse(s.within());
    }
}

package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.Compensation;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import dev.rota.coordinator.legacy.state.Facts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

public final class Compensations {
    private static final Set<Phase> PROVEN_BY_VERIFY = Set.of(Phase.LEAVE, Phase.STOP);

    private Compensations() {}

    public static RolloutState takenOver(RolloutState fresh, List<Compensation> leftOver) {
        RolloutState s = fresh.withCompensations(leftOver);
        for (String node : s.plan().hops().get(0).detached()) {
            s = s.with(s.facts().after(Phase.LEAVE, node, false));
        }
        if (!s.plan().repair()) {
            return s;
        }
        SortedSet<String> left = new TreeSet<>();
        SortedSet<String> down = new TreeSet<>();
        for (Compensation c : leftOver) {
            boolean proven = steps(s.plan(), c.node()).anyMatch(p -> p.phase() == Phase.VERIFY);
            boolean starts = steps(s.plan(), c.node()).anyMatch(p -> p.phase() == Phase.START);
            if (c.phase() == Phase.LEAVE && !proven) {
                left.add(c.node());
            } else if (c.phase() == Phase.STOP && (starts || !proven)) {
                down.add(c.node());
            }
        }
        SortedSet<String> no = new TreeSet<>();
        return s.with(new Facts(no, left, down, no, no, no, no));
    }

    private static Stream<PlannedStep> steps(Plan plan, String node) {
        return plan.batches().stream().flatMap(b -> b.lane(node).stream()).flatMap(l -> l.steps().stream());
    }

    static boolean open(RolloutState s, String node, Phase phase) {
        return s.compensations().stream().anyMatch(is(node, phase));
    }

    static RolloutState dispatched(RolloutState s, String node, PlannedStep step, Instant now) {
        if (step.undo() || open(s, node, step.phase()) || !undone(s, node, step.phase())) {
            return s;
        }
        List<Compensation> all = new ArrayList<>(s.compensations());
        all.add(new Compensation(s.id(), node, step.phase(), now));
        return s.withCompensations(all);
    }

    static boolean undone(RolloutState s, String node, Phase phase) {
        return Compensation.TAKES_OUT.contains(phase) || undoPlanned(s, node, phase);
    }

    private static boolean undoPlanned(RolloutState s, String node, Phase phase) {
        return s.plan().batches().subList(Math.max(0, s.batch()), s.plan().endOf(s.hop())).stream()
                .flatMap(b -> b.lane(node).stream())
                .flatMap(l -> l.steps().stream())
                .anyMatch(p -> p.undo() && p.phase() == phase);
    }

    static RolloutState done(RolloutState s, String node, PlannedStep step) {
        if (step.undo()) {
            return without(s, is(node, step.phase()));
        }
        return step.phase() == Phase.UNDRAIN ? without(s, is(node, Phase.DRAIN)) : s;
    }

    static RolloutState verified(RolloutState s, String node, boolean undrainComes) {
        return without(
                s,
                c -> c.node().equals(node)
                        && (PROVEN_BY_VERIFY.contains(c.phase()) || (c.phase() == Phase.DRAIN && !undrainComes)));
    }

    private static Predicate<Compensation> is(String node, Phase phase) {
        return c -> c.node().equals(node) && c.phase() == phase;
    }

    private static RolloutState without(RolloutState s, Predicate<Compensation> discharged) {
        List<Compensation> left =
                s.compensations().stream().filter(discharged.negate()).toList();
        return left.size() == s.compensations().size() ? s : s.withCompensations(left);
    }

    static int undoBatch(RolloutState s) {
        List<Plan.Batch> batches = s.plan().batches();
        for (int i = Math.max(0, s.batch()); i < s.plan().endOf(s.hop()); i++) {
            if (undoes(batches.get(i))) {
                return i;
            }
        }
        return -1;
    }

    static boolean noneOpen(RolloutState s) {
        int batch = undoBatch(s);
        return batch < 0
                || s.plan().batches().get(batch).lanes().stream()
                        .noneMatch(l -> l.steps().stream().anyMatch(p -> open(s, l.node(), p.phase())));
    }

    static boolean undoes(Plan.Batch batch) {
        return batch.lanes().stream().flatMap(l -> l.steps().stream()).allMatch(PlannedStep::undo);
    }
}

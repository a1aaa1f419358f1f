package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.ClientAccess;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records a compensation in the transition that requests a step, and clears it when the undo step succeeds. */
public final class Compensations {
    private static final Set<Phase> PROVEN_BY_VERIFY = Set.of(Phase.LEAVE, Phase.STOP);

    private Compensations() {}

    /**
     * Adds the leftovers of the cluster's earlier rollouts to a new rollout. A repair also records which nodes are missing: those it will
     * start, and those it cannot return to service.
     */
    public static RolloutState takenOver(RolloutState fresh, List<Compensation> leftOver) {
        RolloutState s = fresh.withCompensations(leftOver);
        for (String node : s.plan().hops().get(0).detached()) {
            s = s.with(s.facts().after(Phase.LEAVE, node, false));
        }
        if (!s.plan().operation().onlyCompensates()) {
            return s;
        }
        SortedSet<String> left = new TreeSet<>();
        SortedSet<String> down = new TreeSet<>();
        for (Compensation c : leftOver) {
            if (!s.nodes().containsKey(c.node())) {
                // The node was removed from the inventory.
                continue;
            }
            boolean proven = steps(s.plan(), c.node()).anyMatch(p -> p.phase() == Phase.VERIFY);
            boolean starts = steps(s.plan(), c.node()).anyMatch(p -> p.phase() == Phase.START);
            if (c.phase() == Phase.LEAVE && !proven) {
                left.add(c.node());
            } else if (c.phase() == Phase.STOP && (starts || !proven)) {
                down.add(c.node());
            }
        }
        SortedSet<String> no = new TreeSet<>();
        return s.with(new NodeFacts(no, left, down, no, no, no, no));
    }

    private static Stream<PlannedStep> steps(Plan plan, String node) {
        return plan.batches().stream().flatMap(b -> b.lane(node).stream()).flatMap(l -> l.steps().stream());
    }

    /** Whether the node has a pending compensation for the phase. */
    static boolean open(RolloutState s, String node, Phase phase) {
        return s.compensations().stream().anyMatch(is(node, phase));
    }

    /** Records the compensation of a step that is about to be dispatched. */
    static RolloutState dispatched(RolloutState s, String node, PlannedStep step, Instant now) {
        if (step.undo() || open(s, node, step.phase()) || !undone(s, node, step.phase())) {
            return s;
        }
        List<Compensation> all = new ArrayList<>(s.compensations());
        all.add(new Compensation(s.id(), node, step.phase(), now));
        return s.withCompensations(all);
    }

    /** Whether a step of this phase needs a compensation. */
    static boolean undone(RolloutState s, String node, Phase phase) {
        boolean awaitsAfterTurn = phase == Phase.BEFORE_TURN
                && s.plan().options().commands().names().containsKey(Phase.AFTER_TURN);
        return Compensation.TAKES_OUT.contains(phase) || awaitsAfterTurn || undoPlanned(s, node, phase);
    }

    private static boolean undoPlanned(RolloutState s, String node, Phase phase) {
        return s.plan().batches().subList(Math.max(0, s.batch()), s.plan().endOf(s.hop())).stream()
                .flatMap(b -> b.lane(node).stream())
                .flatMap(l -> l.steps().stream())
                .anyMatch(p -> p.undo() && p.phase() == phase);
    }

    /**
     * Clears the compensation of a before-turn command that never ran, because only an operator could undo it. After a conflict, it may
     * have run in the part of the journal that was lost.
     */
    static RolloutState refused(RolloutState s, StepRecord step, StepReport report) {
        boolean neverRan = step.phase() == Phase.BEFORE_TURN
                && !StepCode.STEP_CONFLICT.name().equals(report.code())
                && s.history().stream()
                        .filter(r -> r.node().equals(step.node()) && r.phase() == Phase.BEFORE_TURN)
                        .allMatch(r -> r.outcome() == StepReport.Outcome.REFUSED);
        return neverRan ? without(s, new Compensation(s.id(), step.node(), step.phase(), step.startedAt())::equals) : s;
    }

    /** Clears the compensation that a finished step undoes. */
    static RolloutState done(RolloutState s, String node, PlannedStep step) {
        if (step.undo()) {
            return without(s, is(node, step.phase()));
        }
        return without(s, c -> c.node().equals(node) && c.endsWith(step.phase()));
    }

    /**
     * Clears the compensations that a passed health gate proves undone: the node runs, and all members see it. A reload clears none,
     * and the stop of a node that is still closed to clients lasts until its undrain.
     *
     * @param undrainComes whether a separate step will return the node to the load balancer
     */
    static RolloutState verified(RolloutState s, String node, boolean undrainComes) {
        if (s.plan().operation().keepsNodesInService() || (undrainComes && ClientAccess.isClosed(s, node))) {
            return s;
        }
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

    /** The index of the current hop's compensation batch, or -1 if there is none. */
    static int undoBatch(RolloutState s) {
        List<Plan.Batch> batches = s.plan().batches();
        for (int i = Math.max(0, s.batch()); i < s.plan().endOf(s.hop()); i++) {
            if (batches.get(i).undoes()) {
                return i;
            }
        }
        return -1;
    }

    /** Whether no batch of the current hop has anything to undo. */
    public static boolean noneOpen(RolloutState s) {
        int batch = undoBatch(s);
        return batch < 0
                || s.plan().batches().get(batch).lanes().stream()
                        .noneMatch(l -> l.steps().stream().anyMatch(p -> open(s, l.node(), p.phase())));
    }
}

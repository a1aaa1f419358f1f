package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.engine.SafetyRules.Violation;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Ready;
import dev.rota.coordinator.rollout.state.NodeState.Waiting;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Paused;
import dev.rota.coordinator.rollout.state.RolloutStatus.Running;
import dev.rota.coordinator.rollout.state.RolloutStatus.Stopping;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Enforces calendar admission. A plan segment starts only if it is allowed and fits, and no serving node is taken out
 * after the window closes. A node already out of service returns first.
 */
final class CalendarGate {
    /** These codes block every batch. The others allow batches that touch no node. */
    private static final Set<String> STOPS_ALL = Set.of(
            CalendarAdmission.FROZEN,
            CalendarAdmission.ALL_HELD,
            CalendarAdmission.STALE_PLAN,
            CalendarAdmission.NOT_CHECKED,
            CalendarAdmission.BUSY,
            CalendarAdmission.WINDOW_CLOSED);

    private CalendarGate() {}

    /**
     * Why the current batch may not start now; empty if it may, or has already started.
     *
     * @param onward whether the batch follows the previous one without a wait
     */
    static Optional<WaitingForCalendar> batchObstacle(RolloutState s, boolean onward, Instant now) {
        boolean asks = !s.admission().equals(CalendarAdmission.FREE)
                && s.rollbacks().isEmpty()
                && s.currentBatch().filter(Batch::safePoint).isPresent()
                && unbegun(s, s.batch())
                && !StepScheduler.undoing(s)
                && allServe(s);
        if (!asks
                || s.batchNodes()
                        .allMatch(n -> s.node(n) instanceof Waiting || s.lane(n).isEmpty())) {
            return Optional.empty();
        }
        return refused(s.plan(), s.batch(), onward, s.admission(), now);
    }

    /** Work that touches nodes needs an open calendar and must fit. Other work continues if its segment started before the close. */
    private static Optional<WaitingForCalendar> refused(
            Plan plan, int batch, boolean onward, CalendarAdmission a, Instant now) {
        PlanSegment next = PlanSegment.from(plan, batch);
        if (!a.code().isEmpty()) {
            boolean begun = onward && PlanSegment.continuesSegment(plan, batch);
            boolean stops = next.touches() || (!begun && STOPS_ALL.contains(a.code()));
            return stops ? Optional.of(closed(a, now)) : Optional.empty();
        }
        String title = plan.batches().get(batch).title();
        return next.touches() ? tooShort("'" + title + "'", next.needs(), a, now) : Optional.empty();
    }

    private static WaitingForCalendar closed(CalendarAdmission a, Instant now) {
        return new WaitingForCalendar(a.code(), a.sentence(), a.next(), now);
    }

    private static Optional<WaitingForCalendar> tooShort(
            String what, Duration needs, CalendarAdmission a, Instant now) {
        return a.until().filter(end -> now.plus(needs).isAfter(end)).map(end -> {
            String left = DurationText.text(Duration.between(now, end));
            String sentence = what + " may take " + DurationText.text(needs) + " including a rollback, but only " + left
                    + (left.equals("1s") ? " is" : " are") + " left until " + end;
            return new WaitingForCalendar(CalendarAdmission.TOO_SHORT, sentence, a.next(), now);
        });
    }

    /**
     * Why the calendar keeps the node in service although its next step would take it out. The turn was admitted when it started, but a
     * backup or a gate may have taken long.
     */
    static Optional<WaitingForCalendar> takeOutObstacle(RolloutState s, String node, int step, Instant now) {
        if (unadmitted(s, node, step)) {
            return Optional.of(closed(s.admission(), now));
        }
        List<PlannedStep> lane = s.lane(node);
        boolean goesOut = !s.admission().equals(CalendarAdmission.FREE)
                && !s.rollbacks().containsKey(node)
                && step < lane.size()
                && StepScheduler.gateBefore(s, node, step, lane.get(step))
                        .filter(GatePurpose.TAKE_OUT::equals)
                        .isPresent();
        if (!goesOut) {
            return Optional.empty();
        }
        return s.admission().code().isEmpty()
                ? tooShort(
                        "the turn of " + node,
                        PlanSegment.turn(s.plan(), lane, step)
                                .plus(TurnGates.checkpoint(s).observation()),
                        s.admission(),
                        now)
                : Optional.of(closed(s.admission(), now));
    }

    /** Before its first change, a rollout that is not admitted stops at any step that leads to a change, even between safe points. */
    private static boolean unadmitted(RolloutState s, String node, int step) {
        return !s.admission().code().isEmpty()
                && step < s.lane(node).size()
                && FirstChange.needsAdmission(s.lane(node).get(step))
                && FirstChange.ahead(s);
    }

    /** Keeps nodes in service that were about to be taken out and are no longer admitted. */
    static RolloutState keepInService(RolloutState state, Instant now) {
        if (state.admission().equals(CalendarAdmission.FREE)) {
            return state;
        }
        RolloutState s = state;
        for (String node : state.nodes().keySet()) {
            if (s.node(node) instanceof Gating g
                    && (g.purpose() == GatePurpose.TAKE_OUT || unadmitted(s, node, g.step()))
                    && takeOutObstacle(s, node, g.step(), now).isPresent()) {
                s = s.with(node, g.stay());
            }
        }
        return s;
    }

    /** Why the rollout waits within a batch: all nodes that started serve again, and no other node may be taken out. */
    static Optional<WaitingForCalendar> midBatchWait(RolloutState s, Instant now) {
        if (s.admission().equals(CalendarAdmission.FREE) || !s.rollbacks().isEmpty()) {
            return Optional.empty();
        }
        Optional<WaitingForCalendar> why = Optional.empty();
        for (String node : s.batchNodes().toList()) {
            if (s.node(node) instanceof Waiting) {
                continue;
            }
            Optional<WaitingForCalendar> stays =
                    s.node(node) instanceof Ready r ? takeOutObstacle(s, node, r.step(), now) : Optional.empty();
            if (stays.isEmpty()) {
                return Optional.empty();
            }
            why = why.or(() -> stays);
        }
        return why;
    }

    /** Makes a rollback of all nodes wait before the next node during the global pause. */
    static Optional<WaitingForCalendar> allHeld(RolloutState s, Instant now) {
        return s.admission().code().equals(CalendarAdmission.ALL_HELD)
                ? Optional.of(closed(s.admission(), now))
                : Optional.empty();
    }

    /** Waits for the calendar, or pauses or aborts instead if an operator has requested that. */
    static RolloutState wait(RolloutState s, WaitingForCalendar why, Instant now) {
        if (s.status() instanceof Stopping st) {
            return st.abort() ? StepScheduler.abort(s, st.by(), now) : s.with(new Paused(st.by(), now));
        }
        return s.with(why).closing("");
    }

    /** Applies a new calendar decision to a waiting rollout, which resumes or keeps waiting with the current reason. */
    static RolloutState reevaluate(RolloutState s, Instant now) {
        if (!(s.status() instanceof WaitingForCalendar b)) {
            return s;
        }
        RolloutState on = BackupFreshness.resume(s.with(new Running()), now);
        return (s.rollbacks().isEmpty() ? batchObstacle(on, false, now) : allHeld(s, now))
                .map(why -> s.with(new WaitingForCalendar(why.code(), why.sentence(), why.next(), b.since())))
                .orElse(on);
    }

    /** Whether the calendar governs the rollout, or stopped it at its current position. Other rollouts resume without a freshness check. */
    static boolean waited(RolloutState s) {
        return s.plan().options().binding().isPresent()
                || !s.admission().equals(CalendarAdmission.FREE)
                || (s.status() instanceof Paused && open(s));
    }

    /** Whether the lanes of the current batch are open, even if none has started. */
    static boolean open(RolloutState s) {
        return s.batchNodes().anyMatch(n -> s.node(n) instanceof Ready);
    }

    private static boolean unbegun(RolloutState s, int batch) {
        return s.batch() < batch
                || s.batchNodes()
                        .allMatch(n -> s.node(n) instanceof Waiting || (s.node(n) instanceof Ready r && r.step() == 0));
    }

    private static boolean allServe(RolloutState s) {
        return out(s).isEmpty();
    }

    /** Rule 8: no segment starts, and no node leaves service, unless the calendar admits it and it fits. */
    static Optional<Violation> rule(RolloutState before, RolloutState after) {
        CalendarAdmission a = after.admission();
        if (a.equals(CalendarAdmission.FREE) || !after.rollbacks().isEmpty() || StepScheduler.undoing(after)) {
            return Optional.empty();
        }
        SortedSet<String> out = out(after);
        out.removeAll(out(before));
        boolean goes = !out.isEmpty() && (after.hop().mode() == Mode.SOFT || allServe(before));
        if (goes && !a.code().isEmpty()) {
            return broken(out.first(), "would go out of service: " + a.sentence());
        }
        Optional<Instant> begun = begun(after);
        if (begun.isEmpty() || !allServe(before) || !unbegun(before, after.batch())) {
            return Optional.empty();
        }
        return refused(after.plan(), after.batch(), before.batch() < after.batch(), a, begun.get())
                .flatMap(why -> broken(after.batchNodes().findFirst().orElse(""), "would start: " + why.sentence()));
    }

    /** The nodes that are out of service or run unverified modules. */
    private static SortedSet<String> out(RolloutState s) {
        SortedSet<String> out = new TreeSet<>(s.facts().outOfService());
        out.addAll(ReloadRules.unproven(s));
        return out;
    }

    private static Optional<Instant> begun(RolloutState s) {
        return s.batchNodes()
                .flatMap(n -> s.node(n) instanceof Working w
                        ? Stream.of(w.since())
                        : s.node(n) instanceof Gating g && !TurnGates.holds(g) ? Stream.of(g.since()) : Stream.empty())
                .min(Comparator.naturalOrder());
    }

    private static Optional<Violation> broken(String node, String what) {
        return Optional.of(new Violation(8, node, Phase.DRAIN, "rule 8: " + node + " " + what));
    }
}

package dev.rota.coordinator.sim;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.engine.PendingEffects;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rule 8 and what else is expected of a rollout that keeps to windows and freezes, judged by when they really are and by the product's own
 * truth.
 */
final class CalendarRules {
    /** A decision that a window asks for is taken within this time: at once, since the coordinators look every second at the latest. */
    private static final int DECIDED_MS = 50;
    /** It is committed, and what follows from it has begun. */
    private static final int BEGUN_MS = 1_000;
    /** The same where a coordinator has to take over first. */
    private static final int TAKEN_OVER_MS = 75_000;

    private static final Set<Phase> LEADS = EnumSet.of(Phase.ANNOUNCE, Phase.BACKUP);
    private static final Set<Phase> TAKES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);
    private static final Set<Phase> NOT_TAKEN_BACK =
            EnumSet.of(Phase.STAGE, Phase.CHECK, Phase.ANNOUNCE, Phase.BACKUP, Phase.CLEANUP);

    private final World world;
    private final Night night;
    /** Nothing goes wrong, and nobody changes the calendar. */
    private final boolean calm;

    private final Set<StepKey> asked = new HashSet<>();

    CalendarRules(World world, Night night, boolean calm) {
        this.world = world;
        this.night = night;
        this.calm = calm;
        Instant now = world.schedule().now();
        night.edges(Calendar.empty(), now)
                .forEach(edge -> world.schedule().in(Duration.between(now, edge).toMillis(), () -> edge(edge)));
    }

    private Calendar calendar() {
        return world.committed().calendar();
    }

    /** Whatever the state asks for now and did not before begins now. */
    void committed(RolloutState before, RolloutState after, Event event) {
        if (calm && event instanceof Event.Admitted a) {
            // The first change also waits for one survey of the nodes.
            Instant earliest = a.at().minusMillis(before.untouched() ? BEGUN_MS : DECIDED_MS);
            if (night.nextEdge(calendar(), earliest)
                    .filter(edge -> !edge.isAfter(a.at()))
                    .isEmpty()) {
                throw new Breach("a decision is taken at its instant", a.admission() + " at " + a.at());
            }
        }
        for (Effect e : PendingEffects.of(after)) {
            if (e instanceof Effect.RunStep r && asked.add(r.key()) && !r.back() && !r.undo()) {
                begins(before, after, r.key(), event.at());
            }
        }
    }

    private void begins(RolloutState before, RolloutState after, StepKey key, Instant at) {
        Plan plan = after.plan();
        boolean takesOut = plan.reload().isPresent() ? key.phase() == Phase.INSTALL : TAKES_OUT.contains(key.phase());
        boolean touches = takesOut || LEADS.contains(key.phase());
        if (!touches || !after.rollbacks().isEmpty() || inItsTurn(before, key.node())) {
            return;
        }
        if (!night.open(calendar(), plan, at)) {
            throw new Breach("8 nothing begins outside of its window or in a freeze", key + " at " + at);
        }
        Duration left = night.left(calendar(), plan, at);
        if (takesOut && after.hop().mode() == Mode.SOFT && needs(after, key).compareTo(left) > 0) {
            throw new Breach(
                    "8 a turn begins only if it and its way back fit",
                    key + " needs " + needs(after, key) + ", left are " + left);
        }
    }

    /** In a full stop any node's turn is that of all. */
    private boolean inItsTurn(RolloutState before, String node) {
        boolean whole = before.hop().mode() != Mode.SOFT
                && world.product().nodes().stream().anyMatch(n -> !n.serves());
        Product.Node n = world.product().node(node);
        boolean unproven =
                (n.newFiles || n.newCode) && !before.facts().upgraded().contains(node);
        return whole || unproven || before.facts().outOfService().contains(node);
    }

    /** From this step on, and back from its end. */
    private static Duration needs(RolloutState s, StepKey key) {
        List<PlannedStep> lane = s.lane(key.node());
        Duration needs = Duration.ZERO;
        boolean comes = false;
        for (PlannedStep step : lane) {
            comes |= step.phase() == key.phase();
            Duration most = s.plan()
                    .options()
                    .binding()
                    .map(WindowBinding::atMost)
                    .map(m -> m.get(step.phase()))
                    .orElse(step.within());
            needs = comes ? needs.plus(most) : needs;
            needs = NOT_TAKEN_BACK.contains(step.phase()) ? needs : needs.plus(most);
        }
        return needs;
    }

    private void edge(Instant edge) {
        if (!world.applied() || world.rollout().status().ended()) {
            return;
        }
        boolean open = night.open(calendar(), world.plan(), edge);
        if (open) {
            world.schedule().in(calm ? BEGUN_MS : TAKEN_OVER_MS, () -> opened(edge));
        } else if (calm) {
            world.product().nodes().stream()
                    .filter(n -> !n.serves())
                    .findFirst()
                    .ifPresent(n -> {
                        throw new Breach(
                                "nothing is left in the middle at close", n.name + " is out of service at " + edge);
                    });
        }
    }

    /** What can go on has gone on. */
    private void opened(Instant edge) {
        Instant now = world.schedule().now();
        boolean waits = world.rollout().status() instanceof RolloutStatus.WaitingForCalendar b
                && !b.code().equals(CalendarAdmission.ALL_HELD);
        if (!waits || !night.open(calendar(), world.plan(), edge) || !night.open(calendar(), world.plan(), now)) {
            return;
        }
        Duration left = night.left(calendar(), world.plan(), edge).minusMillis(calm ? 0 : 2L * TAKEN_OVER_MS);
        RolloutState r = world.rollout();
        if (r.rollbacks().isEmpty()
                && PlanSegment.from(r.plan(), r.batch()).room().compareTo(left) <= 0) {
            throw new Breach("no window is missed", "at " + now + " it still waits: " + r.status());
        }
    }
}

package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.action.Condition;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Safety rule 34: finds nodes that differ from what their rollout has made of them, and decides which steps that blocks. */
public final class OutsideChanges {
    /** The evidence that marks a hold of this rule. */
    private static final String MARK = "the cluster has changed outside this rollout, so the step was not started";

    private static final Set<Phase> DATA = EnumSet.of(Phase.MIGRATE, Phase.RESTORE);
    private static final Set<Phase> STOPS =
            EnumSet.of(Phase.STOP, Phase.BACKUP, Phase.WHILE_STOPPED, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE);

    private static final int MAX_EVIDENCE = 50;

    private OutsideChanges() {}

    /** The changed release or else the restart that an observation shows. The node must have no step in progress. */
    public static Optional<GateProblem> of(RolloutState s, NodeObservation o) {
        if (!s.nodes().containsKey(o.node())) {
            return absent(s, o);
        }
        ExpectedNode expected = new ExpectedNode(s, o.node());
        return expected.changedRelease(o).or(() -> expected.restarted(o));
    }

    /** The same for an agent's latest report, which may be older than the node's last step. */
    public static Optional<GateProblem> reported(RolloutState s, NodeObservation o) {
        return new ExpectedNode(s, o.node()).describedBy(o) ? of(s, o) : Optional.empty();
    }

    /** The changes that the latest reports show while a rollout waits, except those that its hold names. */
    public static List<String> whileWaiting(RolloutState s, Function<String, Optional<NodeObservation>> reports) {
        if (s.status().waitsSince().isEmpty() || !s.plan().operation().operatesProduct()) {
            return List.of();
        }
        return s.nodes().keySet().stream()
                .filter(node -> !(s.node(node) instanceof NodeState.Working))
                .filter(node -> !(s.status() instanceof RolloutStatus.Held h
                        && h.faulty().contains(node)))
                .flatMap(node -> reports.apply(node).flatMap(o -> reported(s, o)).stream())
                .map(GateProblem::sentence)
                .limit(MAX_EVIDENCE)
                .toList();
    }

    /** The release of a node that did not answer at planning is not known. */
    private static Optional<GateProblem> absent(RolloutState s, NodeObservation o) {
        boolean soft = s.hop().mode() == Mode.SOFT;
        return o.version()
                .filter(v -> !s.plan().operation().keepsReleaseAndData())
                .filter(v ->
                        !soft || !(v.equals(s.hop().from()) || v.equals(s.hop().to())))
                .map(v -> new GateProblem(
                        soft ? HoldCode.VERSION_WRONG : HoldCode.NODE_RESTARTED,
                        "excluded node " + o.node() + " was not running at planning, and now runs " + v,
                        o.node()));
    }

    /** Whether the phase needs proof that the other nodes are stopped, even if the rollout has not waited. */
    public static boolean needsAllStopped(RolloutState s, Phase phase, boolean sharedData) {
        return sharedData
                && DATA.contains(phase)
                && s.hop().mode() == Mode.FULL_STOP
                && s.nodes().size() > 1;
    }

    /** Whether a change, which {@code seen} shows, blocks the step or gate of {@code node} in that phase. */
    public static boolean blocks(
            RolloutState s, String node, Phase phase, DataFit fit, GateProblem change, NodeObservation seen) {
        boolean sharedData = fit.sharesData();
        boolean own = change.node().equals(node);
        boolean soft = s.hop().mode() == Mode.SOFT;
        boolean back = s.rollbacks().containsKey(node);
        boolean runsTarget = seen.version()
                .equals(Optional.of(back ? s.hop().from() : s.hop().to()));
        if (change.code() == HoldCode.NODE_RESTARTED) {
            // Without conditions of health or of stop, a version query that reads the disk looks like a running
            // product.
            boolean indistinct = seen.notStopped().isEmpty()
                    && fit.recipe().monitoring().health().isEmpty();
            if (indistinct || s.node(node) instanceof NodeState.Gating) {
                return false;
            } else if (own) {
                return STOPS.contains(phase)
                        && (phase != Phase.BACKUP || s.facts().down().contains(node))
                        && (mayServe(s, node, fit.recipe())
                                || (phase != Phase.STOP && !agentStopsIt(fit.recipe(), back)));
            }
            return !soft
                    && (DATA.contains(phase)
                            || (phase == Phase.BACKUP
                                    && sharedData
                                    && s.facts().down().contains(node))
                            || (phase == Phase.START
                                    && !runsTarget
                                    && seen.version().isPresent()));
        }
        boolean midTurn = soft && s.facts().outOfService().contains(node) && (back || phase != Phase.DRAIN);
        boolean reachesData =
                sharedData && (back || DATA.contains(phase) || !runsTarget || change.code() == HoldCode.DATA_CHANGED);
        // A soft turn returns its node to service, unless the other node's change may have reached its data.
        return own || !midTurn || reachesData;
    }

    /** Without {@code undrain}, a start ends a drain. */
    private static boolean mayServe(RolloutState s, String node, Recipe recipe) {
        return recipe.phases().containsKey(Phase.DRAIN)
                && !s.facts().left().contains(node)
                && !(s.begun(node, Phase.DRAIN) && s.hasAhead(node, Phase.UNDRAIN));
    }

    /** Before a step, an agent stops its own product again if a condition of {@code stop} fails. It does not drain it. */
    private static boolean agentStopsIt(Recipe recipe, boolean back) {
        return recipe.phase(Phase.STOP, back).stream()
                .flatMap(stop -> stop.actions().stream())
                .flatMap(action -> action.until().stream())
                .anyMatch(c -> !(c instanceof Condition.MemberListed || c instanceof Condition.VersionRuns));
    }

    /** Withdraws the steps that the event blocks. No agent has received them, so they count as never started. */
    public static RolloutState withdrawn(RolloutState state, Event event) {
        if (event instanceof Event.Rechecked e && !e.problems().isEmpty()) {
            return withdrawn(state, e.node());
        }
        RolloutState s = state;
        if (event instanceof Event.ServedAgain e) {
            for (String node : e.undispatched()) {
                s = withdrawn(s, node)
                        .with(node, new NodeState.Ready(s.node(node).step()));
            }
        }
        return s;
    }

    private static RolloutState withdrawn(RolloutState state, String node) {
        if (state.node(node) instanceof NodeState.Gating g) {
            return state.with(node, g.stuck());
        }
        NodeState.Working w = (NodeState.Working) state.node(node);
        RolloutState s = state.withoutAttempt(node, w.phase()).with(node, w.stuck());
        if (s.begun(node, w.phase())) {
            return s;
        }
        s = s.withCompensations(s.compensations().stream()
                .filter(c -> !c.equals(new Compensation(state.id(), node, w.phase(), w.since())))
                .toList());
        RolloutState serving = s.with(s.facts().backInService(node));
        return serving.changed(node) ? s : serving;
    }

    /** The hold for a {@link #withdrawn} step. A pending abort ends it, unless a retry can still bring the nodes back. */
    public static RolloutStatus.Held hold(RolloutState s, Event.Rechecked e) {
        GateProblem first = e.problems().get(0);
        boolean changed = first.code() != HoldCode.AGENT_SILENT && first.code() != HoldCode.STEP_REFUSED;
        List<String> evidence = new ArrayList<>(changed ? List.of(MARK) : List.of());
        e.problems().stream().skip(1).limit(MAX_EVIDENCE).forEach(p -> evidence.add(p.sentence()));
        if (s.status().asked().filter(RolloutStatus.Stopping::abort).isPresent()
                && (first.code() == HoldCode.VERSION_WRONG || first.code() == HoldCode.DATA_CHANGED)) {
            evidence.add(Waits.ENDED);
        }
        return new RolloutStatus.Held(
                first.code().name(),
                e.node(),
                ((NodeState.Stuck) s.node(e.node())).phase(),
                first.sentence(),
                evidence,
                e.at(),
                Optional.empty(),
                e.problems().stream()
                        .filter(p -> p.code() == first.code())
                        .map(GateProblem::node)
                        .distinct()
                        .toList());
    }

    /** Whether the rollout is held because a release or the data has changed, so that its plan no longer fits. */
    public static boolean outdatedPlan(RolloutState s) {
        return s.status() instanceof RolloutStatus.Held h
                && h.evidence().contains(MARK)
                && !h.is(HoldCode.NODE_RESTARTED);
    }
}

package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.StepReport;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import dev.rota.coordinator.legacy.plan.PlannedHop;
import dev.rota.coordinator.legacy.state.Facts;
import dev.rota.coordinator.legacy.state.GatePurpose;
import dev.rota.coordinator.legacy.state.NodeState;
import dev.rota.coordinator.legacy.state.StepRecord;
import dev.rota.coordinator.legacy.state.Turnback;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

final class WayBackFrom {
    private static final Set<Phase> EFFECTS = EnumSet.of(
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
    private static final Set<Phase> CHANGES_DATA = EnumSet.of(Phase.MIGRATE, Phase.RESTORE, Phase.START);
    private static final Set<Phase> RESTARTS =
            EnumSet.of(Phase.LEAVE, Phase.STOP, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.START);

    private final RolloutState state;
    private final PlannedHop hop;
    private final String node;
    private final Facts facts;

    private WayBackFrom(RolloutState state, String node) {
        this.state = state;
        this.hop = state.hop();
        this.node = node;
        this.facts = state.facts();
    }

    static Optional<String> obstacle(RolloutState state, String node) {
        return new WayBackFrom(state, node).obstacle();
    }

    static List<PlannedStep> steps(RolloutState state, String node) {
        return new WayBackFrom(state, node).steps();
    }

    static Optional<String> next(RolloutState state) {
        if (state.back().values().stream().noneMatch(Turnback::all)) {
            return Optional.empty();
        }
        List<String> upgraded = new ArrayList<>();
        for (StepRecord r : state.history()) {
            if (r.gate().equals(Optional.of(GatePurpose.VERIFY))
                    && r.outcome() == StepReport.Outcome.DONE
                    && state.facts().upgraded().contains(r.node())) {
                upgraded.remove(r.node());
                upgraded.add(0, r.node());
            }
        }
        return upgraded.stream().filter(n -> obstacle(state, n).isEmpty()).findFirst();
    }

    static boolean tookEffect(RolloutState state, String node) {
        return new WayBackFrom(state, node).tookEffect();
    }

    private Optional<String> obstacle() {
        if (state.plan().repair()) {
            return Optional.of("it installs nothing that could be taken back");
        }
        if (undoesSomething()) {
            return Optional.of(node + " has had its turn: what is undone now was done before it");
        }
        if (!state.plan().evidence().statements(state.batch()).isEmpty()) {
            return Optional.of("SQL statements are not undone by rolling back a node");
        }
        if (!hop.wayBack().obstacle().isEmpty() && begun(Phase.INSTALL)) {
            return Optional.of(
                    hop.from() + " cannot be installed again (" + hop.wayBack().obstacle() + ")");
        }
        if (hop.mode() != Mode.SOFT) {
            return Optional.of("in a full stop no node goes back by itself");
        }
        if (hop.reload().isPresent() && hop.takesBack().isPresent()) {
            return Optional.of("it is going back already, to what ran before rollout "
                    + hop.takesBack().get().rollout());
        }
        if (hop.reload().isPresent() && !loadsBack()) {
            return Optional.of(
                    "the recipe does not say how " + node + " loads what it had before again (modules: rollback)");
        }
        if (facts.upgraded().contains(node) && !facts.outOfService().contains(node)) {
            return state.back().values().stream().anyMatch(Turnback::all)
                    ? obstacleInService()
                    : Optional.of(node + " is upgraded and in service: its turn is over");
        }
        if (!begun(CHANGES_DATA) || rejoins() || hop.wayBack().readsNewerData()) {
            return Optional.empty();
        }
        if (own(Phase.RESTORE).isEmpty()) {
            return Optional.of("the new release may have changed the data of " + node + ", " + hop.from()
                    + " does not run on it, and the recipe does not say how to put the backup back"
                    + " (rollback: restore)");
        }
        return facts.backedUp().contains(node)
                ? Optional.empty()
                : Optional.of("there is no verified backup of " + node + " to put back");
    }

    private boolean loadsBack() {
        Optional<Phase> first = Stream.of(Phase.INSTALL, Phase.RELOAD)
                .filter(p -> step(p).isPresent())
                .findFirst();
        return !begun(Reloading.CHANGES) || first.flatMap(this::own).isPresent();
    }

    private boolean undoesSomething() {
        NodeState now = state.node(node);
        return (now instanceof NodeState.Working w && Outstanding.undoes(state, node, w.step()))
                || (now instanceof NodeState.Stuck st && Outstanding.undoes(state, node, st.step()));
    }

    private Optional<String> obstacleInService() {
        return !begun(CHANGES_DATA) || rejoins() || hop.wayBack().readsNewerData()
                ? Optional.empty()
                : Optional.of(
                        "what was written to " + node + " since it was upgraded would be lost with its backup, and "
                                + hop.from() + " does not run on its data");
    }

    private boolean rejoins() {
        return begun(Phase.LEAVE) && step(Phase.JOIN).isPresent();
    }

    private boolean tookEffect() {
        return facts.outOfService().contains(node) || begun(EFFECTS);
    }

    private List<PlannedStep> steps() {
        if (!tookEffect()) {
            return List.of();
        }
        List<PlannedStep> way = new ArrayList<>();
        if (hop.reload().isPresent()) {
            add(way, true, step(Phase.INSTALL));
            add(way, true, step(Phase.RELOAD));
            add(way, true, step(Phase.VERIFY));
            return way;
        }
        boolean restarts = begun(RESTARTS);
        add(way, begun(Phase.UNDRAIN), step(Phase.DRAIN));
        add(way, leavesAgain(), step(Phase.LEAVE));
        add(way, restarts && (begun(Phase.START) || !facts.down().contains(node)), step(Phase.STOP));
        add(way, begun(Phase.MIGRATE), own(Phase.MIGRATE));
        add(way, begun(Phase.INSTALL) && hop.patch().isEmpty(), step(Phase.INSTALL));
        add(way, begun(CHANGES_DATA) && !rejoins() && !hop.wayBack().readsNewerData(), own(Phase.RESTORE));
        add(way, restarts, step(Phase.START));
        add(way, begun(Phase.LEAVE), step(Phase.JOIN));
        add(way, true, step(Phase.VERIFY));
        add(way, facts.outOfService().contains(node) || begun(Phase.UNDRAIN), step(Phase.UNDRAIN));
        return way;
    }

    private boolean leavesAgain() {
        return begun(Phase.JOIN) || (begun(Phase.LEAVE) && !facts.left().contains(node));
    }

    private static void add(List<PlannedStep> way, boolean needed, Optional<PlannedStep> step) {
        if (needed) {
            step.ifPresent(way::add);
        }
    }

    private boolean begun(Set<Phase> phases) {
        return phases.stream().anyMatch(this::begun);
    }

    private boolean begun(Phase phase) {
        return state.attempts(node, phase) > state.attemptsBefore(hop.firstBatch(), node, phase);
    }

    private Optional<PlannedStep> step(Phase phase) {
        return own(phase)
                .or(() -> state
                        .plan()
                        .batches()
                        .subList(hop.firstBatch(), state.plan().endOf(hop))
                        .stream()
                        .flatMap(b -> b.lane(node).stream())
                        .map(Plan.Lane::steps)
                        .flatMap(List::stream)
                        .filter(s -> s.phase() == phase)
                        .map(PlannedStep::goingBack)
                        .findFirst());
    }

    private Optional<PlannedStep> own(Phase phase) {
        return hop.wayBack().steps().stream().filter(s -> s.phase() == phase).findFirst();
    }
}

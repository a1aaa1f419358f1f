package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.upgrade.HopProgress;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Scope;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Verdict;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.ClientAccess;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the steps that reverse a node's progress in the current hop. A possibly incomplete step is finished before it
 * is undone, and no step requires a healthy node.
 */
public final class NodeRollbackSteps {
    /** Phases after which a rollback must restart the node. */
    private static final Set<Phase> RESTARTS =
            EnumSet.of(Phase.LEAVE, Phase.STOP, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.START);

    private final RolloutState state;
    private final PlannedHop hop;
    private final String node;
    private final NodeFacts facts;

    private NodeRollbackSteps(RolloutState state, String node) {
        this.state = state;
        this.hop = state.hop();
        this.node = node;
        this.facts = state.facts();
    }

    /** Why the node's turn cannot be rolled back; empty if it can. */
    public static Optional<String> obstacle(RolloutState state, String node) {
        return new NodeRollbackSteps(state, node).obstacle();
    }

    /** The rollback steps; empty if the node has not been changed. */
    public static List<PlannedStep> steps(RolloutState state, String node) {
        return new NodeRollbackSteps(state, node).steps();
    }

    /** Whether the node's rollback has not begun, and would restore its backup. */
    public static boolean wouldRestore(RolloutState state, String node) {
        return !state.rollbacks().containsKey(node)
                && steps(state, node).stream().anyMatch(step -> step.phase() == Phase.RESTORE);
    }

    /**
     * The next upgraded node to roll back, most recently upgraded first. Nodes that failed a gate together after their turn are all rolled
     * back.
     */
    static Optional<String> next(RolloutState state) {
        boolean all = state.rollbacks().values().stream().anyMatch(NodeRollback::all);
        if (!all
                && state.plan().monitoringPolicy().metrics().isEmpty()
                && !state.plan().monitoringPolicy().runsSmokeTests()) {
            return Optional.empty();
        }
        return latestFirst(state).stream()
                .filter(n -> all || TurnGates.rejected(state, n))
                .filter(n -> obstacle(state, n).isEmpty())
                .findFirst();
    }

    /** The upgraded nodes, in the order in which they would be rolled back. */
    public static List<String> latestFirst(RolloutState state) {
        List<String> upgraded = new ArrayList<>();
        for (StepRecord r : state.history()) {
            if (passedHealthGate(r) && state.facts().upgraded().contains(r.node())) {
                upgraded.remove(r.node());
                upgraded.add(0, r.node());
            }
        }
        return upgraded;
    }

    private Optional<String> obstacle() {
        if (state.plan().operation().onlyCompensates()) {
            return Optional.of("a repair installs nothing that could be rolled back");
        }
        if (state.plan().operation().oneWay().isPresent()) {
            return state.plan().operation().oneWay();
        }
        if (state.currentBatch().isEmpty()) {
            return Optional.of("every step of the rollout has run; abort, and plan a rollback");
        }
        if (undoesSomething()) {
            return Optional.of(node + " has finished its turn; this step undoes a change from before the turn");
        }
        if (!state.plan().evidence().statements(state.batch()).isEmpty()) {
            return Optional.of("SQL statements are not undone by rolling back a node");
        }
        if (hop.mode() != Mode.SOFT
                && !restoresComposeService()
                && !onlyStoppedForBackup()
                && state.plan().reconfiguration().isEmpty()) {
            return Optional.of("a single node cannot be rolled back in a full stop");
        }
        Optional<String> unaccepted = unacceptedRisk();
        if (unaccepted.isPresent()) {
            return unaccepted;
        }
        if (state.plan().operation() instanceof Operation.Upgrade
                && state.versionBefore(node).equals(hop.to())
                && state.changed(node)) {
            return Optional.of(node + " had " + hop.to()
                    + " installed before this rollout; abort, and roll back the rollout that installed it");
        }
        if (hop.rollbackOf().isPresent() && begun(Phase.MIGRATE)) {
            return Optional.of(node + " has reverted its migration; retry, or abort and upgrade again");
        }
        if (state.plan().operation().keepsNodesInService() && hop.rollbackOf().isPresent()) {
            return Optional.of("this rollout is already the rollback of rollout "
                    + hop.rollbackOf().get().rollout());
        }
        Optional<String> ofConfiguration = state.plan().reconfiguration().flatMap(r -> r.rollbackObstacle(hop.mode()));
        if (ofConfiguration.isPresent()) {
            return ofConfiguration;
        }
        if (state.plan().reload().isPresent() && !loadsBack()) {
            return Optional.of(
                    "the recipe does not define how " + node + " reloads its previous modules (modules: rollback)");
        }
        if (state.plan().operation().recovers() && TurnGates.holds(state.node(node))) {
            return Optional.of("this rollout has already recovered every node");
        }
        boolean inService =
                facts.upgraded().contains(node) && !facts.outOfService().contains(node);
        boolean judged =
                TurnGates.holds(state.node(node)) || TurnGates.rejected(state, node) || isAtAfterTurn() || isWatched();
        if (inService
                && !judged
                && !finalizing()
                && state.rollbacks().values().stream().noneMatch(NodeRollback::all)) {
            return Optional.of(node + " is already upgraded and back in service");
        }
        Verdict verdict = verdict();
        if (!verdict.possible()) {
            return Optional.of(verdict.why());
        }
        if (state.rollbackBan().isPresent() && (begun(Phase.START) || begun(Phase.MIGRATE))) {
            return state.rollbackBan().map(NodeRollback.Ban::why);
        }
        if (verdict.reversibility() == Reversibility.REVERSIBLE && keepsHalfMigratedData()) {
            return Optional.of("the migration of " + node + " broke off, and " + hop.from()
                    + " may not run on half-migrated data; retry, or abort and plan a rollback");
        }
        List<DataPlace> uncovered = DataInventory.uncovered(state.plan(), DataInventory.accepted(state.plan()));
        boolean newReleaseRan = begun(Phase.START) || begun(Phase.MIGRATE);
        if (verdict.reversibility() == Reversibility.WITH_RESTORE && newReleaseRan && !uncovered.isEmpty()) {
            return Optional.of("the backup of " + node + " does not cover "
                    + uncovered.get(0).described() + "; see 'rota rollback "
                    + state.plan().cluster() + "'");
        }
        return inService && verdict.reversibility() == Reversibility.WITH_RESTORE
                ? Optional.of("restoring the backup of " + node + " would lose the data written since its upgrade, and "
                        + hop.from() + " cannot run on its current data")
                : Optional.empty();
    }

    /** A single server that was stopped for nothing but its backup can simply be started again. */
    private boolean onlyStoppedForBackup() {
        return state.plan().operation() instanceof Operation.Backup
                && state.plan().members().size() == 1
                && !begun(Phase.START);
    }

    /** Only the plan's failure policy accepts the loss of what the new release has written, which grows while a rollout is held. */
    private boolean restoresComposeService() {
        return ComposeProducts.isGeneric(state.plan().product())
                && state.plan().options().failure().then() != FailurePolicy.Then.HOLD
                && state.plan().members().size() == 1
                && state.plan().operation() instanceof Operation.Upgrade;
    }

    /** The default failure policy accepts no loss. */
    private Optional<String> unacceptedRisk() {
        boolean byDefault = state.plan().options().failure().then() == FailurePolicy.Then.ROLLBACK_LOSSLESS;
        return byDefault && restoresComposeService() ? ClientAccess.rollbackRisk(state, node) : Optional.empty();
    }

    /** The node has its own data, whose migration has not succeeded, and neither a revert nor a join would replace it. */
    private boolean keepsHalfMigratedData() {
        boolean brokeOff = state.historyOf(node).stream()
                .filter(r -> r.batch() >= hop.firstBatch() && r.phase() == Phase.MIGRATE && !r.back())
                .filter(r -> r.outcome() != StepReport.Outcome.REFUSED)
                .reduce((a, b) -> b)
                .filter(r -> r.outcome() != StepReport.Outcome.DONE)
                .isPresent();
        return brokeOff
                && own(Phase.MIGRATE).isEmpty()
                && !begun(Phase.LEAVE)
                && hop.migrations().isEmpty()
                && state.plan().batchesOf(hop).stream()
                        .flatMap(b -> b.lanes().stream())
                        .map(lane ->
                                lane.steps().stream().map(PlannedStep::phase).toList())
                        .allMatch(phases -> !phases.contains(Phase.INSTALL) || phases.contains(Phase.MIGRATE));
    }

    private Verdict verdict() {
        Set<Phase> phases = EnumSet.noneOf(Phase.class);
        Stream.of(Phase.values()).filter(this::begun).forEach(phases::add);
        if (finalizing()) {
            phases.add(Phase.FINALIZE);
        }
        List<String> started = state.plan().members().stream()
                .map(Plan.Member::node)
                .filter(n -> state.begun(n, Phase.START))
                .toList();
        Set<String> drained = state.plan().members().stream()
                .map(Plan.Member::node)
                .filter(n -> HopProgress.TAKES_OUT.stream().anyMatch(phase -> state.begun(n, phase)))
                .collect(Collectors.toSet());
        return RollbackFeasibility.of(state.plan(), hop)
                .given(started)
                .decide(new HopProgress(phases, Set.of(node), facts.backedUp(), drained), Scope.NODE);
    }

    private boolean finalizing() {
        return state.plan().first(hop, Phase.FINALIZE).stream().anyMatch(batch -> batch <= state.batch())
                && state.plan().members().stream().anyMatch(m -> state.begun(m.node(), Phase.FINALIZE));
    }

    /** Whether the modules can be rolled back. The actions that install the new files cannot restore the old ones. */
    private boolean loadsBack() {
        Optional<Phase> first = Stream.of(Phase.INSTALL, Phase.RELOAD)
                .filter(p -> step(p).isPresent())
                .findFirst();
        return !begun(ReloadRules.CHANGES) || first.flatMap(this::own).isPresent();
    }

    private boolean undoesSomething() {
        NodeState now = state.node(node);
        return (now instanceof NodeState.Working w && PendingEffects.undoes(state, node, w.step()))
                || (now instanceof NodeState.Stuck st && PendingEffects.undoes(state, node, st.step()));
    }

    /** In a full stop, the turn of a node ends with its watch. */
    private boolean isWatched() {
        return state.currentBatch()
                .filter(batch -> batch.watches() && batch.lane(node).isPresent())
                .isPresent();
    }

    /** The turn is not over before its last command has succeeded. */
    private boolean isAtAfterTurn() {
        NodeState now = state.node(node);
        return (now instanceof NodeState.Working w && w.phase() == Phase.AFTER_TURN)
                || (now instanceof NodeState.Stuck stuck
                        && stuck.gate().isEmpty()
                        && stuck.phase() == Phase.AFTER_TURN);
    }

    /** A rollback completes the commands around an open turn, and repeats both if the turn was over. */
    private List<PlannedStep> steps() {
        List<PlannedStep> way = new ArrayList<>();
        add(way, begun(Phase.AFTER_TURN), step(Phase.BEFORE_TURN));
        way.addAll(reversal());
        add(way, begun(Phase.BEFORE_TURN) || state.changed(node), step(Phase.AFTER_TURN));
        return way;
    }

    private List<PlannedStep> reversal() {
        if (!state.changed(node)) {
            return List.of();
        }
        List<PlannedStep> way = new ArrayList<>();
        if (state.plan().operation().keepsNodesInService() || state.plan().reloads(node)) {
            add(way, true, step(Phase.INSTALL));
            add(way, true, step(Phase.RELOAD));
            add(way, true, step(Phase.VERIFY));
            return way;
        }
        boolean restarts = begun(RESTARTS);
        boolean restores = verdict().reversibility() == Reversibility.WITH_RESTORE;
        RestorePolicy policy = restores ? state.restores(node) : RestorePolicy.UNGUARDED;
        add(way, policy.guarded(), own(Phase.RESTORE).map(PlannedStep::backupCheck));
        add(way, mayServeAgain(), step(Phase.DRAIN).or(this::drainOfOthers));
        add(way, policy == RestorePolicy.BACK_UP_RUNNING, step(Phase.BACKUP));
        add(way, leavesAgain(), step(Phase.LEAVE));
        add(way, restarts && (begun(Phase.START) || !facts.down().contains(node)), step(Phase.STOP));
        add(way, policy == RestorePolicy.BACK_UP_STOPPED, step(Phase.BACKUP));
        add(way, begun(Phase.MIGRATE), own(Phase.MIGRATE));
        // Operating system packages are not rolled back.
        add(way, begun(Phase.INSTALL) && !state.plan().operation().installsPermanently(), step(Phase.INSTALL));
        add(way, restores, own(Phase.RESTORE));
        add(way, restarts, step(Phase.START));
        add(way, begun(Phase.LEAVE), step(Phase.JOIN));
        add(way, true, step(Phase.VERIFY));
        add(way, facts.outOfService().contains(node) || begun(Phase.UNDRAIN), step(Phase.UNDRAIN));
        return way;
    }

    /**
     * A start can end a drain, and does if the recipe has no undrain. The drain of a node that leaves must outlast its start, or it would
     * serve outside the cluster.
     */
    private boolean mayServeAgain() {
        boolean staysDrained = (facts.down().contains(node) || begun(Phase.LEAVE))
                && begun(Phase.DRAIN)
                && step(Phase.UNDRAIN).isPresent();
        return begun(Phase.UNDRAIN) || (begun(Phase.START) && !staysDrained);
    }

    /** The turn of a node that was stopped at planning has no drain. */
    private Optional<PlannedStep> drainOfOthers() {
        return state.plan().batches().stream()
                .flatMap(Plan.Batch::steps)
                .filter(s -> s.phase() == Phase.DRAIN)
                .map(PlannedStep::forRollback)
                .findFirst();
    }

    /**
     * Whether a rollback's drain is skipped. It usually needs a working product, so it would block the rollback of a release that did not
     * start. A master, a healthy node, a shared host and a node that cannot be observed are always drained.
     */
    static boolean skipsDrain(RolloutState s, String node, PlannedStep step, Map<String, NodeObservation> view) {
        NodeObservation own = view.get(node);
        boolean optional =
                step.phase() == Phase.DRAIN && s.rollbacks().containsKey(node) && !s.begun(node, Phase.UNDRAIN);
        if (!optional
                || !s.plan().neighboursOf(node).isEmpty()
                || own == null
                || own.healthy()
                || NodeStatus.isMaster(node, view)) {
            return false;
        }
        boolean cameUp =
                s.historyOf(node).stream().anyMatch(r -> r.batch() >= s.hop().firstBatch() && passedHealthGate(r));
        boolean staysDrained = s.begun(node, Phase.DRAIN) && s.hasAhead(node, Phase.UNDRAIN);
        boolean noSignOfService = !own.answers() && !NodeStatus.listedByPeer(own, view);
        return NodeStatus.of(node, view) == NodeStatus.STOPPED || (!cameUp && (noSignOfService || staysDrained));
    }

    /** Whether the node's rollback is about to restore its backup, and counts on the other nodes for the writes since then. */
    static boolean restoresFromPeers(RolloutState s, String node) {
        return s.rollbacks().containsKey(node)
                && s.plan().members().size() > 1
                && !s.begun(node, Phase.LEAVE)
                && s.lane(node).stream().anyMatch(step -> step.phase() == Phase.RESTORE);
    }

    private static boolean passedHealthGate(StepRecord r) {
        return r.gate().equals(Optional.of(GatePurpose.VERIFY)) && r.outcome() == StepReport.Outcome.DONE;
    }

    /** A node that has fully or partly joined is a member on the release being rolled back, so a remaining member removes it. */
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
        return state.begun(node, phase);
    }

    private Optional<PlannedStep> step(Phase phase) {
        return own(phase)
                .or(() -> state.plan().batchesOf(hop).stream()
                        .flatMap(b -> b.lane(node).stream())
                        .map(Plan.Lane::steps)
                        .flatMap(List::stream)
                        .filter(s -> s.phase() == phase)
                        .map(PlannedStep::forRollback)
                        .findFirst());
    }

    /** The recipe's dedicated rollback step for the phase. */
    private Optional<PlannedStep> own(Phase phase) {
        return hop.rollbackPath().steps().stream()
                .filter(s -> s.phase() == phase)
                .findFirst();
    }
}

package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.CensusBaselines;
import dev.rota.coordinator.rollout.turn.ExpectedNode;
import dev.rota.coordinator.rollout.turn.FinalBackup;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.dispatch.StepAdmission;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.loop.RolloutProposer;
import dev.rota.wire.agent.v1.Observe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a rollout's nodes again before it continues. They are surveyed after a wait, a failover and an agent's reconnection, and when a
 * report looks wrong. Only a survey holds the rollout, because a report can be stale. Confined to the event loop.
 */
public final class NodeRechecks implements StepAdmission {
    /** These phases need no check: they change nothing, or the health gate checks the node's release anyway. */
    private static final Set<Phase> UNCHECKED = EnumSet.of(
            Phase.STAGE,
            Phase.CHECK,
            Phase.ANNOUNCE,
            Phase.VERIFY,
            Phase.UNDRAIN,
            Phase.AFTER_TURN,
            Phase.PREPARE_COPY,
            Phase.COPY,
            Phase.DRILL);

    private static final Set<GatePurpose> GATES =
            EnumSet.of(GatePurpose.TAKE_OUT, GatePurpose.SMOKE, GatePurpose.FINALIZE);

    /** How long a step waits for an agent whose answer it needs. It is shorter than the grace in the step's deadline. */
    private static final Duration RECONNECT = Duration.ofSeconds(20);

    /** By rollout. */
    private final Map<String, Round> rounds = new HashMap<>();

    private final Replica replica;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final ObservationRounds looks;
    private final RolloutProposer changes;
    private final Clock clock;
    private final Runnable answered;

    /** {@code answered} must make the dispatcher ask again, in a later task. */
    public NodeRechecks(
            Replica replica,
            ClusterConfig config,
            AgentRegistry agents,
            ObservationRounds looks,
            RolloutProposer changes,
            Clock clock,
            Runnable answered) {
        this.replica = replica;
        this.config = config;
        this.agents = agents;
        this.looks = looks;
        this.changes = changes;
        this.clock = clock;
        this.answered = answered;
    }

    /** One survey, and what it found. */
    private final class Round {
        private final long term = replica.term();
        private final Duration began = clock.passed();
        private final RolloutState asked;
        private final Optional<DataFit> fit;
        private final boolean sharedData;

        /** The reports that caused this survey. They are remembered so that the same report does not cause another. */
        private final Set<GateProblem> suspicions = new HashSet<>();

        private final List<GateProblem> found = new ArrayList<>();
        private Map<String, NodeObservation> view = Map.of();
        private boolean running = true;
        private boolean tookCensus = true;

        Round(RolloutState asked) {
            this.asked = asked;
            this.fit = fit(asked.plan());
            this.sharedData = fit.filter(DataFit::sharesData).isPresent();
        }

        /** The nodes that were {@code busy} with a step during the survey may show any state, and so may the data that they share. */
        void complete(Map<String, NodeObservation> answers, Set<String> busy) {
            running = false;
            view = answers;
            List<NodeObservation> idle = answers.values().stream()
                    .filter(o -> !busy.contains(o.node()))
                    .toList();
            idle.forEach(o -> OutsideChanges.of(asked, o).ifPresent(found::add));
            fit.filter(any -> !sharedData || busy.isEmpty())
                    .map(known -> dataVersions(asked, known))
                    .ifPresent(data -> idle.forEach(o -> data.contradiction(o).ifPresent(found::add)));
            found.sort(Comparator.comparing(p -> p.code() == HoldCode.NODE_RESTARTED));
        }

        boolean blocks(RolloutState r, String node, Phase phase, GateProblem change, NodeObservation seen) {
            return fit.map(known -> OutsideChanges.blocks(r, node, phase, known, change, seen))
                    .orElse(true);
        }

        /** All changes that it found, if any of them blocks the step. */
        List<GateProblem> blockingChanges(RolloutState r, String node, Phase phase) {
            boolean blocked = found.stream()
                    .anyMatch(
                            change -> blocks(r, node, phase, change, Objects.requireNonNull(view.get(change.node()))));
            return blocked ? found : List.of();
        }

        /** Whether it was requested while the node was at its current step. */
        boolean covers(RolloutState r, String node) {
            NodeState then = asked.node(node);
            return asked.batch() == r.batch()
                    && then.step() == r.node(node).step()
                    && asked.rollbacks().containsKey(node) == r.rollbacks().containsKey(node);
        }
    }

    /** The differences that a rollout begins with. Its plan was made with them, so they do not hold it. */
    List<BaselineProblem> baseline(Plan plan, Map<String, NodeObservation> view) {
        RolloutState r = RolloutState.start("", plan, "", clock.now());
        Optional<DataVersions> data = fit(plan).map(fit -> dataVersions(r, fit));
        List<BaselineProblem> known = new ArrayList<>();
        for (NodeObservation o : view.values()) {
            if (r.nodes().containsKey(o.node())) {
                new ExpectedNode(r, o.node())
                        .changedInstallation(o)
                        .flatMap(p -> o.installed())
                        .ifPresent(v -> known.add(new BaselineProblem(
                                o.node(),
                                HoldCode.VERSION_WRONG.name(),
                                o.node() + " already has " + v + " installed")));
                data.flatMap(d -> d.contradiction(o))
                        .ifPresent(p ->
                                known.add(new BaselineProblem(p.node(), p.code().name(), p.sentence())));
            }
        }
        return known;
    }

    /**
     * Discards a rollout's survey after any wait, because the nodes may have changed meanwhile. If the transition was {@code admitted} on a
     * fresh survey, that one takes its place.
     */
    void transition(RolloutState before, RolloutState after, Supplier<Optional<PlanSurvey>> admitted) {
        boolean waited = before.status().waitsSince().isPresent()
                && !before.status().waitsSince().equals(after.status().waitsSince());
        boolean nodeWaited = before.batchNodes().anyMatch(n -> pauses(before.node(n)) && !pauses(after.node(n)));
        if (waited || nodeWaited || after.status().ended()) {
            rounds.remove(after.id());
        }
        Optional<PlanSurvey> survey =
                (waited || before.batch() < 0) && !after.status().ended() ? admitted.get() : Optional.empty();
        if (survey.isPresent()) {
            Round round = new Round(after);
            round.complete(survey.get().report().nodes(), Set.of());
            rounds.put(after.id(), round);
        }
    }

    private static boolean pauses(NodeState node) {
        return node instanceof NodeState.Retrying
                || (node instanceof NodeState.Gating g && g.purpose() == GatePurpose.METRICS);
    }

    @Override
    public void connected(String node) {
        rounds.values()
                .removeIf(round ->
                        round.term != replica.term() || nodes(round.asked).contains(node));
    }

    @Override
    public boolean admits(String rolloutId, String node, Predicate<String> inProgress) {
        return changes.speculativeState(rolloutId)
                .filter(r -> checkedPhase(r, node)
                        .map(phase -> admits(r, node, phase, inProgress))
                        .orElse(!(r.node(node) instanceof NodeState.Stuck)))
                .isPresent();
    }

    private static Optional<Phase> checkedPhase(RolloutState r, String node) {
        if (!r.plan().operation().operatesProduct() || r.status().ended()) {
            return Optional.empty();
        } else if (r.node(node) instanceof NodeState.Working w) {
            return Optional.of(w.phase())
                    .filter(phase -> !UNCHECKED.contains(phase)
                            && !r.lane(node).get(w.step()).undo());
        }
        // Before the first change, the plan's requirements are checked instead.
        return r.node(node) instanceof NodeState.Gating g && GATES.contains(g.purpose()) && !FirstChange.ahead(r)
                ? Optional.of(g.phase())
                : Optional.empty();
    }

    private boolean admits(RolloutState r, String node, Phase phase, Predicate<String> inProgress) {
        Round round = rounds.get(r.id());
        boolean censusDue = r.node(node) instanceof NodeState.Working && CensusBaselines.dueBefore(r, node, phase);
        if (round == null || round.term != replica.term()) {
            survey(r, Depth.INSTALLATION, censusDue, List.of(), inProgress);
            return false;
        }
        if (round.running) {
            return false;
        }
        List<GateProblem> suspicions = suspicions(r, node, phase, round, inProgress);
        Optional<Depth> needed = surveyNeeded(r, node, phase, round, suspicions, censusDue);
        if (needed.isPresent()) {
            survey(r, needed.get(), censusDue, suspicions, inProgress);
            return false;
        }

        if (servedAgain(r, round.view.values())) {
            List<String> undispatched = r.batchNodes()
                    .filter(n -> r.node(n) instanceof NodeState.Working && !inProgress.test(n))
                    .toList();
            changes.propose(r.id(), new Event.ServedAgain(undispatched, clock.now()));
            return false;
        }
        List<GateProblem> problems = round.blockingChanges(r, node, phase);
        if (problems.isEmpty()) {
            problems = silent(mustAnswer(r, node, phase, round), round.view);
            boolean mayReconnect = clock.passed().minus(round.began).compareTo(RECONNECT) < 0;
            if (!problems.isEmpty() && mayReconnect) {
                return false;
            }
        }
        List<BaselineProblem> recovered = SmokeEvaluation.recovered(r, round.view);
        Map<String, CensusBaseline> census = censusDue && problems.isEmpty()
                ? CensusBaselines.before(
                        r, node, phase, round.view, r.plan().rollbackOf().flatMap(replica.state()::rollout))
                : Map.of();
        if (problems.isEmpty() && recovered.isEmpty() && census.isEmpty()) {
            return true;
        }
        // The step is admitted once the findings are in the journal, unless they hold the rollout.
        changes.propose(r.id(), new Event.Rechecked(node, problems, recovered, census, clock.now()));
        return false;
    }

    /** Records it if the old release serves while a full stop waits. An operator may stop it again before the next survey. */
    public void tick() {
        for (RolloutState r : replica.state().rollouts().values()) {
            boolean waits = replica.leader() && r.status().waitsSince().isPresent();
            if (waits && servedAgain(r, reports(r))) {
                changes.propose(r.id(), new Event.ServedAgain(List.of(), clock.now()));
            }
        }
    }

    private List<NodeObservation> reports(RolloutState r) {
        return r.nodes().keySet().stream()
                .flatMap(node -> agents.node(node).observation().stream())
                .toList();
    }

    /** Without health conditions, a version query that reads the disk looks like a serving product. */
    private boolean servedAgain(RolloutState r, Collection<NodeObservation> seen) {
        return FinalBackup.of(r)
                        .filter(backup -> seen.stream().anyMatch(backup::isOutdatedBy))
                        .isPresent()
                && fit(r.plan())
                        .filter(known -> !known.recipe().monitoring().health().isEmpty())
                        .isPresent();
    }

    /** How much a survey asks. */
    private enum Depth {
        /** Only whether the product runs, and with which release. */
        PROCESS,
        /** Also the installed release and the format of the data, which takes longer. */
        INSTALLATION
    }

    /** Empty if the last survey is recent and complete enough for this step. */
    private Optional<Depth> surveyNeeded(
            RolloutState r, String node, Phase phase, Round last, List<GateProblem> suspicions, boolean censusDue) {
        boolean madeForThisStep = last.covers(r, node);
        boolean newSuspicion = !last.suspicions.containsAll(suspicions);
        // A change may have been undone since, and an agent that was away may be back.
        boolean inconclusive = !last.found.isEmpty() || missedExecutor(r, node, last);
        if (newSuspicion || (inconclusive && !madeForThisStep)) {
            return Optional.of(Depth.INSTALLATION);
        }
        // A recovery takes one census for all its batches.
        boolean hasCensus = last.tookCensus
                && (last.asked.batch() == r.batch() || r.plan().operation().recovers());
        boolean mustProveStop = OutsideChanges.needsAllStopped(r, phase, last.sharedData) && !madeForThisStep;
        return (censusDue && !hasCensus) || mustProveStop ? Optional.of(Depth.PROCESS) : Optional.empty();
    }

    /** Whether the agent that would run the step is connected, but has not answered the survey. */
    private boolean missedExecutor(RolloutState r, String node, Round round) {
        boolean runsOwnStep = r.node(node) instanceof NodeState.Working step
                && step.executor().equals(node);
        return runsOwnStep && agents.node(node).connected() && !round.view.containsKey(node);
    }

    /** The nodes without whose answer the step must not begin. */
    private Set<String> mustAnswer(RolloutState r, String node, Phase phase, Round round) {
        if (missedExecutor(r, node, round)) {
            return Set.of(node);
        }
        return OutsideChanges.needsAllStopped(r, phase, round.sharedData)
                ? r.facts().down()
                : Set.of();
    }

    /** The changed releases in the latest reports. Most steps follow a gate, which has just compared all nodes. */
    private List<GateProblem> suspicions(
            RolloutState r, String node, Phase phase, Round round, Predicate<String> inProgress) {
        boolean all = r.node(node) instanceof NodeState.Gating || r.batchNodes().count() == 1;
        return (all ? r.nodes().keySet().stream() : Stream.of(node))
                .filter(inProgress.negate())
                .flatMap(n -> agents.node(n).observation().stream())
                .flatMap(o -> OutsideChanges.reported(r, o)
                        .filter(p -> p.code() == HoldCode.VERSION_WRONG && round.blocks(r, node, phase, p, o))
                        .stream())
                .toList();
    }

    private static List<GateProblem> silent(Set<String> nodes, Map<String, NodeObservation> view) {
        return nodes.stream()
                .filter(n -> !view.containsKey(n))
                .map(n -> new GateProblem(
                        HoldCode.AGENT_SILENT,
                        "the agent of " + n + " is not responding, so " + n + " cannot be checked before the next step",
                        n))
                .toList();
    }

    /** Starts a survey of all the rollout's nodes. {@code answered} runs when it is complete. */
    private void survey(
            RolloutState r,
            Depth depth,
            boolean withCensus,
            List<GateProblem> suspicions,
            Predicate<String> inProgress) {
        boolean full = depth == Depth.INSTALLATION;
        Round round = new Round(r);
        round.tookCensus = withCensus;
        round.suspicions.addAll(suspicions);
        // Until a step has ended, the earlier suspicions still count as checked.
        Optional.ofNullable(rounds.put(r.id(), round))
                .filter(last -> last.asked.history().size() == r.history().size())
                .ifPresent(last -> round.suspicions.addAll(last.suspicions));
        Set<String> busy = r.nodes().keySet().stream()
                .filter(n -> inProgress.test(n) && checkedPhase(r, n).isPresent())
                .collect(Collectors.toSet());
        boolean smoke =
                full && r.monitoring().known().stream().anyMatch(k -> k.code().equals(BaselineProblem.SMOKE_FAILED));
        looks.start(
                nodes(r),
                Observe.newBuilder()
                        .setSurvey(full)
                        .setSmoke(smoke)
                        .setCensus(withCensus)
                        .setStopped(true),
                Set.of(),
                view -> {
                    round.complete(view, busy);
                    answered.run();
                });
    }

    private static List<String> nodes(RolloutState r) {
        return Stream.concat(r.nodes().keySet().stream(), r.plan().safeguards().absent().stream())
                .toList();
    }

    private Optional<DataFit> fit(Plan plan) {
        return config.recipes()
                .find(plan.product(), plan.recipeDigest())
                .or(() -> config.recipes().find(plan.product()))
                .map(DataFit::new);
    }

    private DataVersions dataVersions(RolloutState r, DataFit fit) {
        return new DataVersions(r, fit, DataRecords.during(replica.state(), r));
    }
}

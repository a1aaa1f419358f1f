package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.rollout.cluster.FinishedNodes;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.GateTrace;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Safety rule 24: compares the smoke tests of all serving nodes with the rollout's baseline, and adds the {@link CensusComparison}. */
public final class SmokeEvaluation {
    /** The prefix of the facts that record failures. */
    private static final String FACT = "smoke.";

    /** The prefix of the facts that record a tolerated failure as gone. */
    private static final String RECOVERED = "recovered.";

    /** How long a verdict covers the steps that follow it without a wait. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    private final RolloutState state;
    private final Map<String, NodeObservation> view;
    private final List<BaselineProblem> failures = new ArrayList<>();
    private final List<GateProblem> unavailable = new ArrayList<>();
    private final List<GateProblem> wrongVersions;
    private final CensusComparison census;

    /** Evaluates observations for which the smoke tests were requested. */
    public SmokeEvaluation(RolloutState state, Map<String, NodeObservation> view) {
        this(state, view, judged(state));
    }

    private SmokeEvaluation(RolloutState state, Map<String, NodeObservation> view, List<String> judged) {
        this.state = state;
        this.view = view;
        this.census =
                CensusComparison.afterTurn(state, view, state.currentBatch().isPresent() ? judged : List.of());
        Predicate<BaselineProblem> tolerated = tolerated(state);
        // No take-out gate follows that would notice a finished node's failure.
        boolean last = !judged.isEmpty() && state.laterBatches().noneMatch(later -> later.has(Phase.VERIFY));
        this.wrongVersions = last ? FinishedNodes.wrongVersions(state, view) : List.of();
        for (Plan.Member member : state.plan().members()) {
            String node = member.node();
            NodeObservation o = view.get(node);
            boolean finished = last && FinishedNodes.includes(state, node);
            if (!judged.contains(node) && !finished && (trial(state) || notServing(node))) {
                continue;
            }
            if (o == null) {
                unavailable.add(
                        new GateProblem(HoldCode.AGENT_SILENT, "the agent of " + node + " is not responding", node));
            } else if (!o.answers()) {
                unavailable.add(new GateProblem(
                        HoldCode.NODE_UNHEALTHY, node + " does not answer (" + o.unhealthyReason() + ")", node));
            } else {
                BaselineProblem.smoke(o).stream().filter(tolerated.negate()).forEach(failures::add);
                failures.addAll(NewErrors.of(state, view, node));
                if (finished && !o.healthy()) {
                    unavailable.add(new GateProblem(
                            HoldCode.NODE_UNHEALTHY, node + " is not serving (" + o.unhealthyReason() + ")", node));
                }
            }
        }
    }

    /** Evaluates only the tests of one node. Its error log and its census are left to the gate that follows the full stop. */
    private SmokeEvaluation(RolloutState state, Map<String, NodeObservation> view, String node) {
        this.state = state;
        this.view = view;
        this.census = CensusComparison.afterTurn(state, Map.of(), List.of());
        this.wrongVersions = List.of();
        Optional.ofNullable(view.get(node))
                .ifPresent(own -> BaselineProblem.smoke(own).stream()
                        .filter(tolerated(state).negate())
                        .forEach(failures::add));
    }

    /** For the health gate of a node that returns from a full stop. */
    public static SmokeEvaluation ofReturning(RolloutState state, String node, Map<String, NodeObservation> view) {
        return new SmokeEvaluation(state, view, node);
    }

    /** Whether a join gate needs the tests. It does if something has failed since the node left, because anything can happen during a hold. */
    public static boolean dueBeforeJoin(RolloutState s, String node) {
        boolean left = false;
        boolean failed = false;
        for (StepRecord r : s.history()) {
            boolean ownStep = r.node().equals(node) && r.gate().isEmpty();
            if (r.outcome() != Outcome.DONE) {
                failed = true;
            } else if (ownStep && r.phase() == Phase.JOIN) {
                left = false;
            } else if (ownStep && r.phase() == Phase.LEAVE && !left) {
                // A rollback may remove the node once more, which proves nothing about the peers.
                left = true;
                failed = false;
            }
        }
        return failed || leftEarlier(s, node);
    }

    /** Whether an aborted rollout took the node out, and nobody has agreed that its data is replaced. */
    private static boolean leftEarlier(RolloutState s, String node) {
        boolean restores = s.hop().rollbackOf().filter(RollbackSource::restores).isPresent();
        return s.hop().detached().contains(node) && !restores && !s.plan().rejoins();
    }

    /** Evaluates the nodes that this one could join. It has problems only if all of them have begun to fail, as they do without their data. */
    public static SmokeEvaluation ofPeers(RolloutState state, String node, Map<String, NodeObservation> view) {
        // The baseline excuses nothing if it was taken after the node had left.
        RolloutState s = leftEarlier(state, node)
                ? state.with(state.monitoring().without(state.monitoring().known()))
                : state;
        List<NodeObservation> peers = s.plan().groupOf(node).nodes().stream()
                .filter(peer -> !peer.equals(node) && s.facts().serving(peer))
                .flatMap(peer -> Optional.ofNullable(view.get(peer)).stream())
                .filter(NodeObservation::healthy)
                .toList();
        boolean allFail = peers.stream().allMatch(peer -> new SmokeEvaluation(s, view, peer.node()).failed());
        SmokeEvaluation result = new SmokeEvaluation(s, Map.of(), node);
        if (allFail) {
            peers.forEach(peer -> result.failures.addAll(new SmokeEvaluation(s, view, peer.node()).failures));
        }
        return result;
    }

    /** Whether a take-out gate needs the tests. It does unless it follows the last verdict, or the baseline, without a wait. */
    public static boolean dueBeforeTurn(RolloutState s, String node, Gating gate) {
        if (s.plan().operation().recovers() || !s.rollbacks().isEmpty()) {
            return false;
        }
        return outdated(s, gate.since())
                || CensusBaselines.dueAtTakeOut(s, node)
                || !gate.trace().changes().stream().allMatch(GateTrace.Change::holds);
    }

    /** Whether the last verdict, or the baseline, is too old, or was followed by anything but steps. */
    public static boolean outdated(RolloutState s, Instant now) {
        List<StepRecord> history = s.history();
        int next = history.size();
        while (next > 0 && !history.get(next - 1).gate().equals(Optional.of(GatePurpose.SMOKE))) {
            next--;
        }
        Instant tested = next == 0 ? s.startedAt() : history.get(next - 1).finishedAt();
        Instant busyUntil = tested;
        for (StepRecord r : history.subList(next, history.size())) {
            if (r.gate().isEmpty()
                    && !r.startedAt().isAfter(busyUntil)
                    && r.finishedAt().isAfter(busyUntil)) {
                busyUntil = r.finishedAt();
            }
        }
        boolean clockSetBack = now.plusSeconds(1).isBefore(busyUntil);
        return clockSetBack || now.isAfter(busyUntil) || now.isAfter(tested.plus(FRESH));
    }

    /** For a take-out gate, which has its own rules for nodes that do not answer. */
    public static SmokeEvaluation beforeTurn(RolloutState state, String node, Map<String, NodeObservation> view) {
        SmokeEvaluation result = new SmokeEvaluation(state, view, List.of());
        result.unavailable.clear();
        result.census.beforeHandover(node);
        return result;
    }

    /** Whether the node is stuck at the gate of a step because of tests or a census, which an operator can accept. */
    public static boolean acceptable(RolloutState s, String node) {
        return s.node(node) instanceof NodeState.Stuck stuck
                && stuck.gate()
                        .filter(gate ->
                                gate == GatePurpose.TAKE_OUT || gate == GatePurpose.JOIN || gate == GatePurpose.VERIFY)
                        .isPresent()
                && lastRecord(s, node).filter(SmokeEvaluation::hasFailures).isPresent();
    }

    /** Whether the record of a gate names failed tests, or differences in the census. */
    public static boolean hasFailures(StepRecord gate) {
        return gate.facts().keySet().stream()
                .anyMatch(fact -> fact.startsWith(FACT) || fact.startsWith(CensusComparison.FACT));
    }

    /** Tolerates the {@linkplain #acceptable acceptable} failures from now on. */
    public static RolloutState accept(RolloutState s, String node, String by) {
        return s.withFact(lastRecord(s, node).orElseThrow(), TurnGates.SKIPPED, by);
    }

    private static Optional<StepRecord> lastRecord(RolloutState s, String node) {
        return s.historyOf(node).stream().reduce((earlier, later) -> later);
    }

    /** The nodes whose turn is judged at the end of the current batch. A recovery is judged only at its end, so that it is not delayed.
     * After the last batch, the holder of the last verdict stands for the whole rollout. */
    static List<String> judged(RolloutState s) {
        Plan plan = s.plan();
        if (!plan.monitoringPolicy().runsSmokeTests()) {
            return List.of();
        } else if (s.currentBatch().isEmpty()) {
            return s.history().stream()
                    .filter(r -> r.gate().equals(Optional.of(GatePurpose.SMOKE)))
                    .reduce((earlier, later) -> later)
                    .map(r -> List.of(r.node()))
                    .orElse(List.of());
        } else if (CensusBaselines.ofFinalize(s).isPresent()) {
            return s.batchNodes().toList();
        } else if (!plan.operation().recovers()) {
            return MetricCheckpoint.turn(plan, s.batch(), s::leftOut);
        } else if (trial(s)) {
            return List.of(plan.batches().get(s.batch()).lanes().get(0).node());
        }
        return plan.endOf(s.hop()) == plan.batches().size()
                ? MetricCheckpoint.wholeHop(plan, s.batch(), s::leftOut)
                : List.of();
    }

    /** Whether one node is rolled back alone before a full stop. The others still have the release that is being removed. */
    private static boolean trial(RolloutState s) {
        return s.plan().rollbackOf().isPresent()
                && s.hop().mode() == Mode.FULL_STOP
                && s.currentBatch().filter(batch -> batch.has(Phase.VERIFY)).isPresent()
                && s.laterBatches().anyMatch(later -> later.has(Phase.STOP));
    }

    /** The failures that a rollout began with, or that an operator has skipped, until a gate has seen them pass. */
    public static Predicate<BaselineProblem> tolerated(RolloutState s) {
        Set<String> keys = new TreeSet<>();
        s.monitoring().known().forEach(problem -> keys.add(key(problem)));
        for (StepRecord r : s.history()) {
            if (r.gate().isPresent()) {
                keys.removeIf(key -> r.facts().containsKey(RECOVERED + key));
                if (r.facts().containsKey(TurnGates.SKIPPED)) {
                    keys.addAll(r.facts().keySet());
                }
            }
        }
        return problem -> keys.contains(key(problem));
    }

    /** The facts of a gate that passes, with the failures of the baseline that are gone in its observations. */
    public static SortedMap<String, String> passingFacts(
            RolloutState s, Gating gate, Map<String, NodeObservation> view) {
        SortedMap<String, String> facts = new TreeMap<>(gate.trace().facts());
        recovered(s, view).forEach(known -> facts.put(RECOVERED + key(known), "the test passes again"));
        return facts;
    }

    /** The failures of the baseline that are still tolerated, and whose tests pass in these observations. */
    public static List<BaselineProblem> recovered(RolloutState s, Map<String, NodeObservation> view) {
        return s.monitoring().known().stream()
                .filter(known -> known.code().equals(HoldCode.SMOKE_FAILED.name()))
                .filter(known -> Optional.ofNullable(view.get(known.node()))
                        .filter(NodeObservation::healthy)
                        .flatMap(NodeObservation::smoke)
                        .filter(report -> report.passes(known.test()))
                        .isPresent())
                .filter(known -> tolerated(s).test(known))
                .toList();
    }

    private static String key(BaselineProblem problem) {
        return FACT + problem.node() + "/" + problem.test();
    }

    /** The take-out gate decides whether the rollout may continue without such a node. */
    private boolean notServing(String node) {
        NodeObservation o = view.get(node);
        boolean expected = state.passedOver(node)
                || (state.monitoring().known(node, HoldCode.NODE_UNHEALTHY) && !state.changed(node));
        return !state.facts().serving(node)
                || NodeStatus.of(node, view) == NodeStatus.STOPPED
                || (expected && (o == null || !o.healthy()));
    }

    /** The wrong versions, the new failures, the nodes that are silent or not serving, then the census. Empty if the gate passes. */
    public List<GateProblem> problems() {
        List<GateProblem> all = new ArrayList<>(wrongVersions);
        failures.stream()
                .sorted(Comparator.comparing(f -> SmokeReport.inconclusive(f.test())))
                .forEach(f -> all.add(new GateProblem(HoldCode.SMOKE_FAILED, f.sentence(), f.node())));
        all.addAll(unavailable);
        all.addAll(census.problems());
        return all;
    }

    /** Whether a test has failed. A node that could not be tested is no reason to roll another one back. */
    public boolean failed() {
        return failures.stream().anyMatch(f -> !SmokeReport.inconclusive(f.test()));
    }

    /** The tests that have failed on a node, without its error log and the tests that have no result. */
    public List<GateProblem> failedTests(String node) {
        return new SmokeEvaluation(state, view, node)
                .failures.stream()
                        .filter(f -> !SmokeReport.inconclusive(f.test()))
                        .map(f -> new GateProblem(HoldCode.SMOKE_FAILED, f.sentence(), f.node()))
                        .toList();
    }

    /** Adds the problems of a watched node's health gate. */
    public SmokeEvaluation withHealth(List<GateProblem> problems) {
        unavailable.addAll(problems);
        return this;
    }

    /** The hold for a gate that is failing with these problems. */
    public Held hold(String holder, Gating gate, Instant now) {
        GateProblem first = problems().get(0);
        List<String> evidence = new ArrayList<>(gate.evidence());
        boolean oldNodesFail = state.plan().operation() instanceof Operation.Upgrade
                && gate.purpose() != GatePurpose.JOIN
                && !state.untouched()
                && failures.stream()
                        .anyMatch(f -> !SmokeReport.inconclusive(f.test())
                                && !state.changed(f.node())
                                && !state.versionBefore(f.node())
                                        .equals(state.hop().to()));
        if (oldNodesFail) {
            evidence.add("nodes that still run " + state.hop().from() + " fail, so "
                    + state.hop().to()
                    + " may have converted their data, which a rollback of one node does not undo");
        }
        String when = "before the turn of " + holder;
        if (state.currentBatch().isEmpty()) {
            when = "at the end of the rollout";
        } else if (CensusBaselines.ofFinalize(state).isPresent()) {
            when = "after finalize";
        } else if (gate.purpose() == GatePurpose.VERIFY) {
            when = "after the start of " + holder;
        } else if (gate.purpose() == GatePurpose.JOIN) {
            when = holder + " would get the data of nodes that may have lost it";
        } else if (gate.purpose().followsTurn()) {
            when = "after the turn of " + NameLists.text(judged(state));
        }
        List<String> faulty = Stream.concat(wrongVersions.stream(), unavailable.stream())
                .map(GateProblem::node)
                .distinct()
                .toList();
        return new Held(
                first.code().name(),
                holder,
                gate.phase(),
                when + ": " + first.sentence(),
                evidence,
                now,
                Optional.empty(),
                faulty);
    }

    /** The failures, as facts of a gate's record. */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = census.facts();
        failures.forEach(f -> facts.put(key(f), f.sentence()));
        return facts;
    }

    /** Adds a record for each judged node. Only the holder's has the failures. */
    public RolloutState recorded(String holder, Gating gate, Instant now) {
        SortedMap<String, String> facts = facts();
        if (problems().isEmpty()) {
            facts.putAll(passingFacts(state, gate, view));
        }
        Outcome outcome = problems().isEmpty() ? Outcome.DONE : Outcome.FAILED;
        long productMs = view.values().stream()
                .mapToLong(NodeObservation::productMs)
                .max()
                .orElse(0);
        RolloutState s = state;
        for (String node : judged(state)) {
            s = s.with(new StepRecord(
                            s.batch(),
                            node,
                            gate.phase(),
                            Optional.of(gate.purpose()),
                            gate.attempt(),
                            node,
                            outcome,
                            gate.since(),
                            now,
                            productMs,
                            0,
                            "",
                            node.equals(holder) ? facts : new TreeMap<>(),
                            false,
                            false)
                    .withConfiguration(view));
        }
        return s;
    }
}

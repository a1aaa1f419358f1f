package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens the smoke gate, and then the metric gate, once all lanes of a batch have ended. The last of the evaluated nodes holds a gate for
 * all of them, so that they have one verdict and are rolled back one at a time. The verdicts are in the history, one record per node.
 */
public final class TurnGates {
    /** The fact of a failed gate that names who skipped it. */
    public static final String SKIPPED = "skipped";

    /** The gate's position in its lane: after every step. */
    private static final int LAST = Integer.MAX_VALUE;

    private TurnGates() {}

    /** The metric gates that are due at the end of the current batch. */
    public static MetricCheckpoint checkpoint(RolloutState s) {
        return MetricCheckpoint.after(s.plan(), s.batch(), s::leftOut);
    }

    /** The first gate of the current batch that has neither passed nor been skipped. The rollback of a node is not gated. */
    public static Optional<GatePurpose> due(RolloutState s) {
        return Stream.of(GatePurpose.SMOKE, GatePurpose.METRICS)
                .filter(gate -> s.rollbacks().isEmpty()
                        && holder(judged(s, gate))
                                .filter(node -> verdicts(s, node, gate).allMatch(TurnGates::rejects))
                                .isPresent())
                .findFirst();
    }

    /** The nodes whose turn the due gate evaluates. */
    public static List<String> judged(RolloutState s) {
        return due(s).map(gate -> judged(s, gate)).orElse(List.of());
    }

    private static List<String> judged(RolloutState s, GatePurpose gate) {
        return gate == GatePurpose.SMOKE
                ? SmokeEvaluation.judged(s)
                : checkpoint(s).nodes();
    }

    /** The node that holds the gate that is due. */
    public static Optional<String> pending(RolloutState s) {
        return holder(judged(s));
    }

    private static Optional<String> holder(List<String> judged) {
        return judged.stream().reduce((earlier, later) -> later);
    }

    private static Stream<StepRecord> verdicts(RolloutState s, String node, GatePurpose gate) {
        return records(s, node).stream()
                .filter(r -> r.batch() == s.batch() && r.gate().equals(Optional.of(gate)));
    }

    /** Starts the observation, unless the gate is open already or waits for a retry. */
    public static RolloutState open(RolloutState s, String node, Instant now) {
        if (!(s.node(node) instanceof NodeState.Waiting || s.node(node) instanceof NodeState.Ready)) {
            return s;
        }
        int attempt = s.attemptsBefore(s.hop().firstBatch(), node, Phase.VERIFY) + failures(s, node) + 1;
        return s.with(node, new NodeState.Ready(LAST).gate(Phase.VERIFY, due(s).orElseThrow(), attempt, now));
    }

    /** Ends the observation without a verdict. Every node serves, so an abort need not wait for it. */
    public static RolloutState abandon(RolloutState s) {
        return pending(s)
                .filter(node -> s.node(node).step() == LAST)
                .map(node -> s.with(node, new NodeState.Waiting()))
                .orElse(s);
    }

    /** Whether the node holds one of these gates, open or failed. */
    public static boolean holds(NodeState state) {
        return (state instanceof Gating g && g.purpose().followsTurn())
                || (state instanceof NodeState.Stuck st
                        && st.gate().filter(GatePurpose::followsTurn).isPresent());
    }

    /** Whether it is the metric gate that is retried. */
    public static boolean retries(NodeState.Retrying state) {
        return state.step() == LAST;
    }

    /** How often the gate that is due has failed. */
    public static int failures(RolloutState s, String node) {
        return (int) due(s).stream().flatMap(gate -> verdicts(s, node, gate)).count();
    }

    /** Whether the node's last gate failed and was not skipped. */
    public static boolean rejected(RolloutState s, String node) {
        return rejection(s, node).isPresent();
    }

    /** Accepts the failed gate that this node holds. The records stay failed, and name the operator. */
    public static RolloutState skip(RolloutState state, String holder, String by) {
        RolloutState s = state;
        for (String node : judged(state)) {
            Optional<StepRecord> failed = rejection(s, node);
            s = failed.isPresent() ? s.withFact(failed.get(), SKIPPED, by) : s;
        }
        return s.with(holder, new NodeState.Waiting());
    }

    private static Optional<StepRecord> rejection(RolloutState s, String node) {
        return records(s, node).stream().reduce((earlier, later) -> later).filter(TurnGates::rejects);
    }

    private static boolean rejects(StepRecord r) {
        return r.outcome() != Outcome.DONE && !r.facts().containsKey(SKIPPED);
    }

    private static List<StepRecord> records(RolloutState s, String node) {
        return s.historyOf(node).stream()
                .filter(r -> r.gate().filter(GatePurpose::followsTurn).isPresent())
                .toList();
    }
}

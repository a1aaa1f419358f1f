package dev.rota.coordinator.rollout.metrics;

import dev.rota.contract.Phase;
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

/**
 * Opens the metric gate once all lanes of a batch have ended. The last of the judged nodes holds the gate for all of them, so that they
 * have one verdict and are rolled back one at a time. The verdicts are in the history, one record per node.
 */
public final class MetricRules {
    /** The fact of a failed gate that names who skipped it. */
    private static final String SKIPPED = "skipped";

    /** The gate's position in its lane: after every step. */
    private static final int LAST = Integer.MAX_VALUE;

    private MetricRules() {}

    /** What is due at the end of the current batch. */
    public static MetricCheckpoint checkpoint(RolloutState s) {
        return MetricCheckpoint.after(s.plan(), s.batch(), s::leftOut);
    }

    /** The node that holds the gate of the current batch, until that has passed or was skipped. A rollback is not gated. */
    public static Optional<String> pending(RolloutState s) {
        List<String> nodes = s.rollbacks().isEmpty() ? checkpoint(s).nodes() : List.of();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String node = nodes.get(nodes.size() - 1);
        boolean cleared = records(s, node).stream().anyMatch(r -> r.batch() == s.batch() && !rejects(r));
        return cleared ? Optional.empty() : Optional.of(node);
    }

    /** Starts the observation, unless the gate is open already or waits for a retry. */
    public static RolloutState open(RolloutState s, String node, Instant now) {
        if (!(s.node(node) instanceof NodeState.Waiting || s.node(node) instanceof NodeState.Ready)) {
            return s;
        }
        int attempt = s.attemptsBefore(s.hop().firstBatch(), node, Phase.VERIFY) + failures(s, node) + 1;
        return s.with(node, new NodeState.Ready(LAST).gate(Phase.VERIFY, GatePurpose.METRICS, attempt, now));
    }

    /** Ends the observation without a verdict. Every node serves, so an abort need not wait for it. */
    public static RolloutState abandon(RolloutState s) {
        return pending(s)
                .filter(node -> s.node(node).step() == LAST)
                .map(node -> s.with(node, new NodeState.Waiting()))
                .orElse(s);
    }

    /** Whether the node holds a metric gate that is open or has failed. */
    public static boolean holds(NodeState state) {
        return (state instanceof Gating g && g.purpose() == GatePurpose.METRICS)
                || (state instanceof NodeState.Stuck st && st.gate().equals(Optional.of(GatePurpose.METRICS)));
    }

    /** Whether it is the metric gate that is retried. */
    public static boolean retries(NodeState.Retrying state) {
        return state.step() == LAST;
    }

    /** When the observation ends and the queries are evaluated. */
    public static Instant deadline(RolloutState s, Gating gate) {
        return gate.since().plus(checkpoint(s).observation());
    }

    /** How often the gate of the current batch has failed. */
    public static int failures(RolloutState s, String node) {
        return (int)
                records(s, node).stream().filter(r -> r.batch() == s.batch()).count();
    }

    /** Whether the node's last metric gate failed and was not skipped. */
    public static boolean rejected(RolloutState s, String node) {
        return rejection(s, node).isPresent();
    }

    /** Accepts the failed gate that this node holds. The records stay failed, and name the operator. */
    public static RolloutState skip(RolloutState state, String holder, String by) {
        RolloutState s = state;
        for (String node : checkpoint(state).nodes()) {
            Optional<StepRecord> failed = rejection(s, node);
            s = failed.isPresent() ? s.withFact(failed.get(), SKIPPED, by) : s;
        }
        return s.with(holder, new NodeState.Waiting());
    }

    private static Optional<StepRecord> rejection(RolloutState s, String node) {
        return records(s, node).stream().reduce((earlier, later) -> later).filter(MetricRules::rejects);
    }

    private static boolean rejects(StepRecord r) {
        return r.outcome() != Outcome.DONE && !r.facts().containsKey(SKIPPED);
    }

    private static List<StepRecord> records(RolloutState s, String node) {
        return s.historyOf(node).stream()
                .filter(r -> r.gate().equals(Optional.of(GatePurpose.METRICS)))
                .toList();
    }
}

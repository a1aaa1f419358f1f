package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An alarm for a rollout that has missed its own deadlines without being held.
 *
 * @param since the missed deadline
 * @param node the overdue node
 * @param subject the overdue work, described for an operator
 */
public record Stall(Instant since, Optional<String> node, Optional<Phase> phase, String subject) {

    /** The grace period after a deadline before the alarm is raised. It is longer than a leader change. */
    public static final Duration BOUND = Duration.ofMinutes(5);

    /** The rollout's stall; empty while it makes progress, waits for an operator or has ended. */
    public static Optional<Stall> of(RolloutState s, Instant now) {
        boolean moves = s.status() instanceof RolloutStatus.Running || s.status() instanceof RolloutStatus.Stopping;
        if (!moves) {
            return Optional.empty();
        }
        Optional<Stall> busy = s.nodes().entrySet().stream()
                .flatMap(e -> due(s, e.getKey(), e.getValue()).stream())
                .min(Comparator.comparing(Stall::since));
        return busy.or(() -> Optional.of(
                        new Stall(lastChange(s), Optional.empty(), Optional.empty(), "the next step of the rollout")))
                .filter(d -> now.isAfter(d.since().plus(BOUND)));
    }

    private static Optional<Stall> due(RolloutState s, String node, NodeState state) {
        if (state instanceof NodeState.Working w) {
            return Optional.of(new Stall(
                    w.deadline(),
                    Optional.of(node),
                    Optional.of(w.phase()),
                    "the " + w.phase().label() + " step of " + node
                            + (w.executor().equals(node) ? "" : " (run on " + w.executor() + ")")));
        }
        if (state instanceof NodeState.Retrying r) {
            return Optional.of(new Stall(
                    r.until(),
                    Optional.of(node),
                    Optional.of(r.phase()),
                    "the retry of the " + r.phase().label() + " step of " + node));
        }
        if (!(state instanceof NodeState.Gating g)) {
            return Optional.empty();
        }
        // At worst, a gate fails for as long as allowed and then passes for the whole stability period. It may relapse
        // once.
        GateStrategy gate = GateStrategy.of(g.purpose());
        return Optional.of(new Stall(
                g.trace().flips() == 0
                        ? gate.limit(s, node, g)
                        : gate.limit(s, node, g)
                                .plus(gate.longestFailure(s.plan()))
                                .plus(gate.stable(s, node, g)),
                Optional.of(node),
                Optional.of(g.phase()),
                "the " + g.purpose().label() + " gate of " + node));
    }

    private static Instant lastChange(RolloutState s) {
        return Stream.concat(Stream.of(s.startedAt()), s.history().stream().map(StepRecord::finishedAt))
                .max(Comparator.naturalOrder())
                .orElse(s.startedAt());
    }

    /** The probable cause; {@code connected} tells whether a node's agent is connected now. */
    public String cause(RolloutState s, Predicate<String> connected) {
        TreeSet<String> silent = new TreeSet<>(s.nodes().keySet());
        silent.removeIf(connected);
        NodeState state = node.map(s.nodes()::get).orElse(new NodeState.Waiting());
        if (state instanceof NodeState.Gating g && g.trace().flips() > 1 && silent.isEmpty()) {
            return g.evidence().isEmpty()
                    ? "the gate is flapping, so it neither passes nor fails for long enough"
                    : "the gate fails intermittently: " + g.evidence().get(0);
        }
        if (!silent.isEmpty()) {
            return "silent agents: " + NameLists.text(silent) + "; run 'rota-agent check' on those nodes";
        }
        return "nothing is being committed: the journal rejects entries or there is no leader;"
                + " check 'rota coordinators list' and the coordinator's log";
    }
}

package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import java.time.Instant;
import java.util.List;

/**
 * A rollout's probe log and baseline problems.
 *
 * @param known the problems that existed when the rollout started
 */
public record MonitoringState(ProbeLog probe, List<BaselineProblem> known) {
    public MonitoringState {
        known = List.copyOf(known);
    }

    static MonitoringState begin(Instant at, List<BaselineProblem> known) {
        boolean down = known.stream().anyMatch(k -> k.code().equals(BaselineProblem.PROBE_FAILS));
        return new MonitoringState(ProbeLog.begin(at, down), known);
    }

    /** The state of a rollout without probe results or baseline problems. */
    public static MonitoringState nothing(Instant at) {
        return begin(at, List.of());
    }

    public MonitoringState with(ProbeLog log) {
        return new MonitoringState(log, known);
    }

    /** Removes problems from the baseline, so that they count if they return. */
    public MonitoringState without(List<BaselineProblem> gone) {
        return new MonitoringState(
                probe, known.stream().filter(k -> !gone.contains(k)).toList());
    }

    /** Whether the node had this problem when the rollout started. */
    public boolean known(String node, HoldCode code) {
        return known.stream().anyMatch(k -> k.node().equals(node) && k.code().equals(code.name()));
    }
}

package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import java.time.Instant;
import java.util.List;

/**
 * A rollout's probe log and baseline problems.
 *
 * @param known what was broken when it began
 */
public record MonitoringState(ProbeLog probe, List<BaselineProblem> known) {
    /** Copies the list. */
    public MonitoringState {
        known = List.copyOf(known);
    }

    /** At the beginning of a rollout. */
    static MonitoringState begin(Instant at, List<BaselineProblem> known) {
        boolean down = known.stream().anyMatch(k -> k.code().equals(BaselineProblem.PROBE_FAILS));
        return new MonitoringState(ProbeLog.begin(at, down), known);
    }

    /** Of a rollout that began then, and that nothing was seen of. */
    public static MonitoringState nothing(Instant at) {
        return begin(at, List.of());
    }

    public MonitoringState with(ProbeLog log) {
        return new MonitoringState(log, known);
    }

    /** Whether that was broken when the rollout began. */
    public boolean known(String node, HoldCode code) {
        return known.stream().anyMatch(k -> k.node().equals(node) && k.code().equals(code.name()));
    }
}

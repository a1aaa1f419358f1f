package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The planned pause after the canaries, which lasts until an operator resumes the rollout.
 *
 * @param canaries the canaries that have had their turn, in turn order
 */
public record CanaryPause(Instant since, List<String> canaries) {

    public CanaryPause {
        canaries = List.copyOf(canaries);
    }

    /** The current pause, if the plan caused it and not an operator. */
    public static Optional<CanaryPause> of(RolloutState s) {
        return s.status() instanceof RolloutStatus.Paused p
                        && p.planned()
                        && !s.plan().operation().recovers()
                ? Optional.of(new CanaryPause(p.at(), s.plan().turns().canaries(hop(s).firstBatch(), s.batch())))
                : Optional.empty();
    }

    /** The hop whose canaries have just finished. */
    private static PlannedHop hop(RolloutState s) {
        return s.plan().hopOf(s.batch() - 1);
    }

    /** Explains the pause to an operator. */
    public String sentence() {
        return (canaries.size() == 1 ? "the canary " : "the canaries ") + String.join(", ", canaries)
                + (canaries.size() == 1 ? " has finished its turn" : " have finished their turns")
                + ", and the plan pauses here";
    }

    /** When each canary was last checked, and the nodes that follow. */
    public List<String> evidence(RolloutState s) {
        List<String> lines = new ArrayList<>();
        canaries.forEach(n -> lines.add(s.history().stream()
                .filter(r -> r.node().equals(n) && r.gate().equals(Optional.of(GatePurpose.VERIFY)))
                .reduce((a, b) -> b)
                .map(r -> n + " passed its health gate with " + hop(s).to() + " at " + r.finishedAt())
                .orElse(n + " was not changed")));
        List<String> rest = s.plan().batches().subList(s.batch(), s.plan().endOf(hop(s))).stream()
                .flatMap(b -> b.lanes().stream())
                .filter(l -> l.has(Phase.VERIFY))
                .map(Plan.Lane::node)
                .toList();
        if (!rest.isEmpty()) {
            lines.add("next: " + NameLists.text(rest));
        }
        return lines;
    }

    /** Describes the effect of aborting the rollout here. */
    public static String abortEffect(RolloutState s) {
        return "end the rollout here; it keeps no node out of service"
                + (of(s).isEmpty() ? "" : ", and the canaries stay as they are");
    }
}

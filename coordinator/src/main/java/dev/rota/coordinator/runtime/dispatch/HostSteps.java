package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes one step out of the same phase on all nodes of a patched host. Agents resend a result until it is acknowledged, so a new leader
 * collects them again. Confined to the event loop.
 */
final class HostSteps {
    /** By agent, which has at most one awaited step. */
    private final Map<String, StepResult> results = new HashMap<>();

    /** The neighbours that also run a step. */
    static List<Neighbour> neighbours(RolloutState rollout, StepKey key) {
        return rollout.plan().neighboursOf(key.node()).stream()
                .filter(n -> n.phases().contains(key.phase()))
                .toList();
    }

    /** The step, followed by its copies for the neighbours. */
    static Stream<Effect.RunStep> copies(RolloutState rollout, Effect.RunStep step) {
        return Stream.concat(
                Stream.of(step),
                neighbours(rollout, step.key()).stream()
                        .map(n -> new Effect.RunStep(
                                step.key(), n.node(), step.peer(), step.within(), step.back(), step.undo())));
    }

    /** Turns a planned node's step into that of a neighbour. */
    static void address(RunStep.Builder step, Neighbour n) {
        step.setRecipe(n.product())
                .setRecipeDigest(n.recipeDigest())
                .setBack(false)
                .clearArtifact()
                .clearBackupHop()
                .putValues(Values.NODE_NAME, n.node())
                .putValues(Values.NODE_MEMBER, n.member())
                .putValues(Values.CLUSTER_NAME, n.cluster())
                .putValues(Values.RELEASE_VERSION, n.version().text())
                .putValues(Values.RELEASE_PREVIOUS, n.version().text())
                .putValues(Values.HOP_BACKUP, "");
    }

    /**
     * Records one agent's result. Returns the step's once all agents have answered: the first failure, or else the planned node's.
     *
     * @param agents the planned node's executor, then its neighbours
     * @param late the step's deadline has passed, so an agent that has not answered may never have got it
     */
    Optional<StepResult> collect(List<String> agents, String agent, StepResult result, boolean late) {
        if (agents.size() == 1) {
            return Optional.of(result);
        }
        results.put(agent, result);
        List<StepResult> failures = new ArrayList<>();
        for (String each : agents) {
            StepResult r = results.get(each);
            boolean answered = r != null
                    && r.getId().equals(result.getId())
                    && r.getToken().equals(result.getToken());
            if (r == null || !answered) {
                if (!late) {
                    return Optional.empty();
                }
                StepResult.Builder silence = result.toBuilder()
                        .setOutcome(StepOutcome.STEP_OUTCOME_FAILED)
                        .setCode(StepCode.NOT_PROVEN.name())
                        .setMessage("the agent of " + each + " has not reported the step");
                if (each.equals(agents.get(0))) {
                    // Otherwise an executor that never got the step would seem to have forgotten it.
                    silence.setCode(HoldCode.AGENT_SILENT.name()).putFacts(StepRecord.UNKNOWN, "true");
                }
                failures.add(silence.build());
            } else if (r.getOutcome() != StepOutcome.STEP_OUTCOME_DONE && !lacksPhase(r)) {
                // A refusal would mean that nothing was changed, and the other agents may have acted.
                failures.add(r.toBuilder()
                        .setOutcome(
                                r.getOutcome() == StepOutcome.STEP_OUTCOME_REFUSED
                                        ? StepOutcome.STEP_OUTCOME_FAILED
                                        : r.getOutcome())
                        .setMessage(each + ": " + r.getMessage())
                        .build());
            }
        }
        return failures.stream()
                .findFirst()
                .or(() -> agents.stream()
                        .map(results::get)
                        .filter(r -> r != null && !lacksPhase(r))
                        .findFirst())
                .or(() -> Optional.of(result));
    }

    /** The plan has the phases of all products on the host, so the planned node's own recipe may lack one. */
    private static boolean lacksPhase(StepResult r) {
        return r.getCode().equals(StepCode.NO_PHASE.name());
    }
}

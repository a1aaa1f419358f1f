package dev.rota.bench.fleet;

import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import java.util.List;

/** The node behind a simulated agent. Used by the fleet's thread only. */
public interface SimulatedNode {
    /** Digest of the recipe its agent would run. */
    String recipeDigest();

    /** What its agent finds now. */
    Observation.Builder look();

    /** The voting members that its product reports; empty if it reports none. */
    default List<String> voters() {
        return List.of();
    }

    /** Carries a step out, in no time. */
    StepResult run(RunStep step);
}

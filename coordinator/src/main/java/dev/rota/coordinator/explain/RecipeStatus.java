package dev.rota.coordinator.explain;

import dev.rota.coordinator.explain.WaitExplanation.Answer;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether the agents can run the revision of the recipe that a rollout was planned with.
 *
 * @param differsOn a node whose recipe differs from the coordinator's; empty if they agree
 */
public record RecipeStatus(boolean available, String differsOn) {
    /** All connected agents have the rollout's revision. */
    public static final RecipeStatus AVAILABLE = new RecipeStatus(true, "");

    /** The coordinator and all connected agents have another revision. */
    public static final RecipeStatus REPLACED = new RecipeStatus(false, "");

    /** An agent lacks the rollout's revision, and this node lacks the coordinator's. */
    public static RecipeStatus differsOn(String node) {
        return new RecipeStatus(false, node);
    }

    /** Replaces the answers that would run a step with the missing revision. */
    List<Answer> answers(RolloutState s, List<Answer> usual) {
        if (available || s.status().waitsSince().isEmpty()) {
            return usual;
        }
        String effect = differsOn.isEmpty()
                ? "continue with the changed recipe (admin)"
                : "give " + differsOn
                        + " and the coordinator the same recipe file and restart them, then continue with it (admin)";
        Answer adopt = new Answer("adopt-recipe", effect, "rota rollouts adopt-recipe " + s.id() + " --reason TEXT");
        return Stream.concat(
                        Stream.of(adopt), usual.stream().filter(a -> a.name().equals("abort")))
                .toList();
    }

    /** Adds the cause and replaces the answers. */
    WaitExplanation applyTo(RolloutState s, WaitExplanation why) {
        if (available || s.status().ended()) {
            return why;
        }
        List<String> evidence = new ArrayList<>(why.evidence());
        evidence.add("recipe " + s.plan().product()
                + " has changed since planning; adopt it, or restore the old file and retry");
        return new WaitExplanation(
                why.code(),
                why.state(),
                why.waitingFor(),
                why.since(),
                why.node(),
                why.phase(),
                evidence,
                answers(s, why.answers()));
    }
}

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
 * @param superseded the coordinator and the agents also have a newer revision
 */
public record RecipeStatus(boolean available, String differsOn, boolean superseded) {
    /** All connected agents have the rollout's revision. */
    public static final RecipeStatus AVAILABLE = new RecipeStatus(true, "", false);

    /** A changed recipe was reloaded everywhere, and the agents have kept the rollout's revision. */
    public static final RecipeStatus SUPERSEDED = new RecipeStatus(true, "", true);

    /** The coordinator and all connected agents have another revision. */
    public static final RecipeStatus REPLACED = new RecipeStatus(false, "", false);

    /** An agent lacks the rollout's revision, and this node lacks the coordinator's. */
    public static RecipeStatus differsOn(String node) {
        return new RecipeStatus(false, node, false);
    }

    /** Replaces the answers that would run a step with the missing revision. */
    List<Answer> answers(RolloutState s, List<Answer> usual) {
        if ((available && !superseded) || s.status().waitsSince().isEmpty()) {
            return usual;
        }
        String effect = differsOn.isEmpty()
                ? "continue with the changed recipe (admin)"
                : "give " + differsOn
                        + " and the coordinator the same recipe file and reload them, then continue with it (admin)";
        Answer adopt = ControlCommand.ADOPT_RECIPE.answer(s, effect);
        return Stream.concat(
                        Stream.of(adopt),
                        usual.stream().filter(a -> available || a.name().equals("abort")))
                .toList();
    }

    /** Adds the cause and replaces the answers. */
    WaitExplanation applyTo(RolloutState s, WaitExplanation why) {
        if ((available && !superseded) || s.status().ended()) {
            return why;
        }
        List<String> evidence = new ArrayList<>(why.evidence());
        evidence.add("recipe " + s.plan().product() + " has changed since planning; "
                + (available
                        ? "the rollout and its retries use the planned revision until you adopt the new one"
                        : "adopt it, or restore the old file and retry"));
        return why.withEvidence(evidence).withAnswers(answers(s, why.answers()));
    }
}

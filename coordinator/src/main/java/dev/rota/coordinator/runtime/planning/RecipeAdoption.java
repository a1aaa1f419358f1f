package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.explain.RecipeStatus;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.RecipeChange;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Lets a rollout continue with a recipe that was corrected after planning. Thread-safe. */
public final class RecipeAdoption {
    private static final int SHORT_DIGEST = 12;

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final Proposer proposer;
    private final PlanPreconditions preconditions;
    private final RolloutCommands rollouts;
    private final Clock clock;

    public RecipeAdoption(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            Proposer proposer,
            PlanPreconditions preconditions,
            RolloutCommands rollouts,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.proposer = proposer;
        this.preconditions = preconditions;
        this.rollouts = rollouts;
        this.clock = clock;
    }

    /** Whether the agents can still run the rollout's revision. */
    public RecipeStatus status(RolloutState rollout) {
        return preconditions.recipeStatus(rollout);
    }

    /** Records the current revision for a rollout that is held or paused, and retries a failed step with it. */
    public CompletableFuture<RolloutState> adopt(String requestId, String rolloutRef, String reason, String by) {
        return proposer.submit(() -> rollouts.repeated(requestId), () -> {
            RolloutState rollout = state.rollout(rolloutRef);
            if (rollout.status().ended()) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.ENDED,
                        "rollout " + rollout.id() + " has already ended; a new plan uses the current recipe");
            }
            Inventory.Cluster cluster = config.cluster(rollout.plan().cluster());
            Recipe recipe = revisions.product(cluster);
            preconditions.recipesMatch(cluster, recipe.digest());
            RecipeChange change = change(rollout, recipe);
            Optional<String> first =
                    new ApprovalCommands(state, config, proposer, clock).seconded(rollout, recipe.digest(), by);
            String unplanned = change.unplanned().stream().map(Phase::label).collect(Collectors.joining(", "));
            String sentence = "recipe " + recipe.name() + " "
                    + rollout.plan().recipeDigest().substring(0, SHORT_DIGEST) + " replaced by "
                    + recipe.digest().substring(0, SHORT_DIGEST) + ": " + reason
                    + first.map(admin -> " (also requested by " + admin + ")").orElse("")
                    + (unplanned.isEmpty() ? "" : " (not in the plan, so not run: " + unplanned + ")");
            proposer.propose(new Entry.RolloutChanged(
                    requestId,
                    rollout.id(),
                    rollout.revision(),
                    new Event.RecipeAdopted(change.plan(), by, sentence, clock.now())));
            return state.rollout(rollout.id());
        });
    }

    private static RecipeChange change(RolloutState rollout, Recipe recipe) throws Refusal {
        if (recipe.digest().equals(rollout.plan().recipeDigest())) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NOTHING_CHANGED,
                    "rollout " + rollout.id() + " already uses the current recipe " + recipe.name()
                            + "; install the corrected file on the coordinators and agents, and reload them");
        }
        RecipeChange change = new RecipeChange(rollout.plan(), recipe);
        Optional<String> obstacle = recipe.name().equals(rollout.plan().product())
                ? change.obstacle(rollout.batch())
                : Optional.of("the plan is for " + rollout.plan().product());
        if (obstacle.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.RECIPE_UNFIT,
                    "rollout " + rollout.id() + " cannot continue with recipe " + recipe.name() + ": " + obstacle.get()
                            + "; correct the recipe, or abort and plan again");
        }
        return change;
    }

    /** Refuses what {@link #adopt} would refuse, apart from a missing second admin. */
    public void check(RolloutState rollout) throws Refusal {
        Inventory.Cluster cluster = config.cluster(rollout.plan().cluster());
        Recipe recipe = revisions.product(cluster);
        preconditions.recipesMatch(cluster, recipe.digest());
        rollouts.preview(
                rollout, new Event.RecipeAdopted(change(rollout, recipe).plan(), "", "", clock.now()), Map.of());
    }
}

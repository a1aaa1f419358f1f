package dev.rota.coordinator.runtime.agents;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Inventory.Cluster;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RecipeStatus;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Chooses the revision of a recipe for a cluster whose agents may belong to different releases of Rota. Thread-safe. */
public final class ClusterRecipes {
    private final Supplier<Recipes> recipes;
    private final Function<String, LiveNode> nodes;
    private final Predicate<String> quorum;

    /** {@code nodes} supplies what each agent reported when it connected. {@code quorum} tests whether a cluster is configured with one. */
    public ClusterRecipes(Supplier<Recipes> recipes, Function<String, LiveNode> nodes, Predicate<String> quorum) {
        this.quorum = quorum;
        this.recipes = recipes;
        this.nodes = nodes;
    }

    /** The newest revision of the product's recipe that all connected agents have; the newest of all if they share none. */
    public Recipe product(Cluster cluster) {
        return configured(cluster, newestShared(cluster.recipe(), cluster.nodeNames()));
    }

    private Recipe configured(Cluster cluster, Recipe recipe) {
        return quorum.test(cluster.name()) ? recipe.withQuorum() : recipe;
    }

    /** Whether a plan can continue with its revision of the recipe. */
    public RecipeStatus status(Cluster cluster, Plan plan) {
        List<String> members = plan.members().stream().map(Plan.Member::node).toList();
        Optional<String> without = members.stream()
                .filter(name -> {
                    LiveNode node = nodes.apply(name);
                    return node.connected()
                            && !node.recipeDigest().equals(plan.recipeDigest())
                            && !node.recipeRevisions().contains(plan.recipeDigest());
                })
                .findFirst();
        if (without.isEmpty()) {
            boolean superseded = of(plan).isEmpty()
                    && recipes.get().find(cluster.recipe()).isPresent()
                    && members.stream().anyMatch(name -> nodes.apply(name).connected())
                    && lacking(product(cluster), members).isEmpty();
            return superseded ? RecipeStatus.SUPERSEDED : RecipeStatus.AVAILABLE;
        }
        return lacking(product(cluster), members).map(RecipeStatus::differsOn).orElse(RecipeStatus.REPLACED);
    }

    /** Selects the revision of the operating system's recipe as {@link #product} does. */
    public Recipe system(List<String> nodeNames) {
        return newestShared(Recipes.SYSTEM, nodeNames);
    }

    /** The newest revision of Rota's own recipe that the connected agents of these nodes have. */
    public Recipe rota(List<String> nodeNames) {
        return newestShared(Recipes.ROTA, nodeNames);
    }

    /** The revision that a plan was made with, if this coordinator has it. */
    public Optional<Recipe> of(Plan plan) {
        return recipes.get().find(plan.product(), plan.recipeDigest());
    }

    /** The hazards of the newest revision of a plan's recipe. */
    public MissedHazards hazards(Plan plan, CoordinatorState state) {
        return new MissedHazards(recipes.get().find(plan.product()), state);
    }

    /** The revision that undoes what a plan left behind: its own, as long as all agents have it. */
    public Recipe forRepair(Cluster cluster, Optional<Plan> cause) {
        return cause.flatMap(this::of)
                .filter(r -> r.name().equals(cluster.recipe())
                        && lacking(r, cluster.nodeNames()).isEmpty())
                .map(r -> configured(cluster, r))
                .orElseGet(() -> product(cluster));
    }

    /** The digest that all nodes are observed with, so that their observations are comparable. */
    public String observedWith(Cluster cluster, Optional<Plan> active) {
        return active.map(Plan::recipeDigest).orElseGet(() -> product(cluster).digest());
    }

    /** The first connected node whose agent cannot run a revision. */
    public Optional<String> lacking(Recipe revision, List<String> nodeNames) {
        return nodeNames.stream()
                .filter(name -> {
                    LiveNode node = nodes.apply(name);
                    return node.connected() && !has(node, revision);
                })
                .findFirst();
    }

    /** Why no plan can use a revision on a cluster. */
    public Optional<Refused> difference(Cluster cluster, Recipe revision) {
        return lacking(revision, cluster.nodeNames())
                .map(node -> new Refused(
                        RefusalCode.RECIPE_DIFFERS,
                        "recipe " + cluster.recipe() + " differs between the agent of " + node + " and the coordinator",
                        "install the same file on both"
                                + (Recipes.isBuiltIn(revision) ? ", or the same release of Rota" : "")));
    }

    /** False if a node's agent is connected and has none of this coordinator's revisions of the product's recipe. */
    public boolean sharesRevision(Cluster cluster, String node) {
        return !nodes.apply(node).connected()
                || recipes.get().revisions(cluster.recipe()).stream().anyMatch(r -> has(nodes.apply(node), r));
    }

    /** One warning for each earlier revision that a plan uses. */
    public List<String> warnings(Plan plan) {
        Optional<Recipe> system =
                plan.patch().map(Patch::recipeDigest).flatMap(d -> recipes.get().find(Recipes.SYSTEM, d));
        List<String> members = plan.members().stream().map(Plan.Member::node).toList();
        return Stream.concat(of(plan).stream(), system.stream())
                .flatMap(used -> warning(used, members).stream())
                .distinct()
                .toList();
    }

    private Optional<String> warning(Recipe used, List<String> nodeNames) {
        return recipes.get()
                .find(used.name())
                .filter(newest -> !newest.digest().equals(used.digest()))
                .map(newest -> "this plan uses an earlier revision ("
                        + used.digest().substring(0, 12)
                        + ") of the built-in recipe " + used.name() + ", without the checks and fixes added since"
                        + lacking(newest, nodeNames)
                                .map(node -> "; the agent of " + node
                                        + " lacks the current one: upgrade the agents and plan again")
                                .orElse(""));
    }

    private Recipe newestShared(String name, List<String> nodeNames) {
        Recipe newest = recipes.get().find(name).orElseThrow(() -> new IllegalStateException("no recipe " + name));
        if (lacking(newest, nodeNames).isEmpty()) {
            return newest;
        }
        return recipes.get().revisions(name).stream()
                .filter(revision -> lacking(revision, nodeNames).isEmpty())
                .findFirst()
                .orElse(newest);
    }

    private static boolean has(LiveNode node, Recipe revision) {
        return node.recipeDigest().equals(revision.digest())
                || node.recipeRevisions().contains(revision.digest());
    }
}

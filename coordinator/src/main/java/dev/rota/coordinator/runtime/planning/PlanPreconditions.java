package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.Recipe;
import dev.rota.contract.Recipes;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.explain.RecipeStatus;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.PendingCompensations;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.drift.DriftMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.review.ReviewPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the preconditions for creating and applying plans. */
public final class PlanPreconditions {

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final AgentRegistry agents;
    private final PlanStaleness staleness;
    private final Forecasts forecasts;
    private final ApprovalPolicy approvals;
    private final ReviewPolicy reviews;

    public PlanPreconditions(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            AgentRegistry agents,
            PlanStaleness staleness,
            Forecasts forecasts) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.agents = agents;
        this.staleness = staleness;
        this.forecasts = forecasts;
        this.approvals = new ApprovalPolicy(state, config);
        this.reviews = new ReviewPolicy(state, config);
    }

    /** What would keep a plan from being applied now, as far as the nodes were seen last; empty when nothing would. */
    public List<Refusal> of(Plan plan) {
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        for (Plan.Member m : plan.members()) {
            LiveNode live = agents.node(m.node());
            live.observation().filter(o -> live.connected()).ifPresent(o -> view.put(m.node(), o));
        }
        List<Refusal> preconditions = new ArrayList<>();
        for (Check check : checks(plan, view, unasked(plan))) {
            try {
                check.run();
            } catch (Refusal e) {
                preconditions.add(e);
            }
        }
        return List.copyOf(preconditions);
    }

    /** What the agents would be asked for; it counts as it was until they are. */
    private static SortedMap<String, String> unasked(Plan plan) {
        return plan.reload().isPresent() ? plan.basis() : new TreeMap<>();
    }

    /**
     * The plan may be applied to what was just seen.
     *
     * @param modules what the agents say now of modules it has loaded again, as its basis has it
     */
    void none(Plan plan, Map<String, NodeObservation> view, SortedMap<String, String> modules) throws Refusal {
        for (Check check : checks(plan, view, modules)) {
            check.run();
        }
    }

    private interface Check {
        void run() throws Refusal;
    }

    private List<Check> checks(Plan plan, Map<String, NodeObservation> view, SortedMap<String, String> modules) {
        return List.of(
                () -> notApplied(plan),
                () -> SelfUpgradePlans.requireNoConflict(state.get(), plan),
                () -> available(plan),
                () -> nothingLeftOver(plan),
                () -> WindowBindings.usable(state.get().calendar(), plan),
                () -> fresh(plan, view, modules),
                () -> noDrift(cluster(plan), view),
                () -> stillToFinalize(plan),
                () -> forecasts.fits(plan),
                () -> rehearsed(plan),
                () -> reviewed(plan),
                () -> approved(plan));
    }

    private void rehearsed(Plan plan) throws Refusal {
        Optional<PlanResult.Refused> obstacle = rehearsalObstacle(plan);
        if (obstacle.isPresent()) {
            throw Refusal.of(obstacle.get());
        }
    }

    /** A rehearsal that runs, has failed, or has made the plan stale. */
    Optional<PlanResult.Refused> rehearsalObstacle(Plan plan) {
        return RehearsalRules.obstacle(state.get().registry().rehearsals(), plan);
    }

    /** No review contradicts the plan, and none that it needs is missing. */
    void reviewed(Plan plan) throws Refusal {
        Optional<String> changed = reviews.staleness(plan);
        if (changed.isPresent()) {
            throw stale(plan, changed.get());
        }
        reviews.check(plan);
    }

    /** The plan has a second operator's approval, if it needs one. */
    void approved(Plan plan) throws Refusal {
        approvals.check(plan);
    }

    Optional<String> missingApproval(Plan plan) {
        return approvals.missing(plan);
    }

    /** A plan to finalize waits for its approval, during which another one may finalize the upgrade. */
    private void stillToFinalize(Plan plan) throws Refusal {
        if (plan.operation() instanceof Operation.Finalize
                && Finalization.pending(state.get(), plan.cluster())
                        .filter(upgrade -> upgrade.hop().to().equals(plan.to()))
                        .isEmpty()) {
            throw stale(plan, "the upgrade to " + plan.to() + " no longer awaits finalization");
        }
    }

    /** The cluster of a plan. That of a self-upgrade has no nodes, because no product is observed for it. */
    Inventory.Cluster cluster(Plan plan) throws Refusal {
        if (plan.upgradesRota()) {
            return new Inventory.Cluster(plan.cluster(), plan.product(), List.of());
        }
        return config.inventory()
                .cluster(plan.cluster())
                .orElseThrow(() -> stale(plan, "cluster " + plan.cluster() + " no longer exists"));
    }

    /** No rollout has come of the plan, and none is in progress in its cluster. */
    void notApplied(Plan plan) throws Refusal {
        for (RolloutState r : state.get().rollouts().values()) {
            if (r.plan().id().equals(plan.id())) {
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.PLAN_APPLIED,
                        "plan " + plan.id().substring(0, 12) + " was already applied as rollout " + r.id() + " ("
                                + r.status().label() + "); "
                                + (r.status().ended()
                                        ? "make a new plan"
                                        : "follow it with 'rota rollouts watch " + r.id() + "'"));
            }
        }
        notBusy(plan.cluster());
    }

    /** The nodes are what was recorded. */
    void noDrift(Inventory.Cluster cluster, Map<String, NodeObservation> view) throws Refusal {
        Optional<String> why = DriftMonitor.refusal(state.get(), cluster, view, agents::node, config.recipes());
        if (why.isPresent()) {
            throw new Refusal(Kind.REFUSED, RefusalCode.DRIFT, why.get());
        }
    }

    /** Nothing that earlier rollouts left over is in the way. */
    void nothingLeftOver(Plan plan) throws Refusal {
        Optional<String> why = PendingCompensations.refusal(state.get(), plan);
        if (why.isPresent()) {
            throw new Refusal(Kind.REFUSED, RefusalCode.LEFT_OVER, why.get());
        }
    }

    /** While a rollout changes a cluster, nothing can be planned on what it looks like. */
    public void notBusy(String cluster) throws Refusal {
        Optional<RolloutState> active = state.get().active(cluster);
        if (active.isPresent()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.CLUSTER_BUSY,
                    "rollout " + active.get().id() + " of cluster " + cluster + " is "
                            + active.get().status().label() + "; see 'rota why "
                            + active.get().id() + "', or end it with 'rota rollouts abort "
                            + active.get().id() + "'");
        }
    }

    /** What the plan was made from is as it was. */
    private void fresh(Plan plan, Map<String, NodeObservation> view, SortedMap<String, String> modules) throws Refusal {
        recipesMatch(cluster(plan), plan.recipeDigest());
        Optional<String> changed = plan.upgradesRota()
                ? SelfUpgradePlans.staleness(plan, agents)
                : staleness
                        .basis(plan, view, modules)
                        .or(() -> staleness.configured(plan))
                        .or(() -> staleness.nodes(plan, view));
        if (changed.isEmpty()
                && !plan.safeguards().quorum()
                && config.checks(plan.cluster()).quorum()) {
            changed = Optional.of("cluster " + plan.cluster() + " now has a quorum");
        }
        if (changed.isPresent()) {
            throw stale(plan, changed.get());
        }
    }

    private static Refusal stale(Plan plan, String what) {
        return new Refusal(
                Kind.REFUSED,
                RefusalCode.STALE_PLAN,
                "plan " + plan.id().substring(0, 12) + " is stale: " + what + "; make a new plan");
    }

    /** The coordinator and the agents have the recipe with that digest. */
    public void recipesMatch(Inventory.Cluster cluster, String digest) throws Refusal {
        Optional<Recipe> revision = config.recipes().find(cluster.recipe(), digest);
        if (revision.isEmpty()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.STALE_PLAN,
                    "the coordinator's recipe " + cluster.recipe() + " has changed since planning; make a new plan");
        }
        Optional<String> node = revisions.lacking(revision.get(), cluster.nodeNames());
        if (node.isPresent()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.RECIPE_DIFFERS,
                    "recipe " + cluster.recipe() + " differs between the agent of " + node.get()
                            + " and the coordinator; install the same file on both"
                            + (Recipes.isBuiltIn(revision.get()) ? ", or the same release of Rota" : ""));
        }
    }

    /** Whether the agents can still run a rollout's revision of the recipe. */
    RecipeStatus recipeStatus(RolloutState rollout) {
        return config.inventory()
                .cluster(rollout.plan().cluster())
                .filter(cluster -> !rollout.status().ended())
                .map(cluster -> revisions.status(cluster, rollout.plan()))
                .orElse(RecipeStatus.AVAILABLE);
    }

    /** The release may be planned for. */
    public static void notWithdrawn(Release release) throws Refusal {
        if (release.withdrawn().isPresent()) {
            Release.Withdrawal w = release.withdrawn().get();
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.RELEASE_WITHDRAWN,
                    release.product() + " " + release.version() + " was withdrawn by " + w.by() + ": " + w.reason());
        }
    }

    /** The releases a plan leads to are in the catalogue as they were. */
    private void available(Plan plan) throws Refusal {
        Optional<String> changed = staleness.releases(plan, plan.hops());
        if (changed.isPresent()) {
            throw stale(plan, changed.get());
        }
        if (!plan.operation().keepsReleaseAndData()) {
            for (PlannedHop hop : plan.hops()) {
                if (!hop.usesLocalRelease()) {
                    notWithdrawn(state.get().release(plan.product(), hop.to()).orElseThrow());
                }
            }
        }
    }
}

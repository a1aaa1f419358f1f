package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.explain.RecipeStatus;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.HostExclusion;
import dev.rota.coordinator.ledger.PendingCompensations;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.drift.DriftMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.script.Run;
import dev.rota.wire.agent.v1.HostCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The checks that plan creation, {@link PlanRequirements} and other commands on a cluster share. */
public final class PlanPreconditions {

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final AgentRegistry agents;

    public PlanPreconditions(StateReader state, ClusterConfig config, ClusterRecipes revisions, AgentRegistry agents) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.agents = agents;
    }

    /** The cluster of a plan. That of a self-upgrade has no nodes, because no product is observed for it. */
    Inventory.Cluster cluster(Plan plan) throws Refusal {
        if (plan.operation().spansAllClusters()) {
            return new Inventory.Cluster(plan.cluster(), plan.product(), List.of());
        }
        return config.inventory()
                .cluster(plan.cluster())
                .orElseThrow(() -> stale(plan, "cluster " + plan.cluster() + " no longer exists"));
    }

    /** Checks that the plan has not been applied and that its cluster has no active rollout. */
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
        notBusy(plan);
    }

    /** Checks that the nodes match their recorded state. */
    void noDrift(Inventory.Cluster cluster, Map<String, NodeObservation> view) throws Refusal {
        Optional<String> why = DriftMonitor.refusal(state.get(), cluster, view, agents::node, config.recipes());
        // The nodes are recorded only when a rollout ends, so the turns of a waiting one would look like drift.
        boolean halfDone = ClusterQueue.of(state.get(), cluster.name()).stream()
                .anyMatch(r -> ClusterQueue.onlyWaits(r) && !r.untouched());
        if (why.isPresent() && !halfDone) {
            throw new Refusal(Kind.REFUSED, RefusalCode.DRIFT, why.get());
        }
    }

    /** A planner's refusal. Released clients know a release that was changed manually as drift, so that code is kept. */
    Refusal refusal(PlanResult.Refused no, Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        boolean drift = RefusalCode.DATA_UNKNOWN.matches(no.code())
                && DriftMonitor.refusal(state.get(), cluster, view, agents::node, config.recipes())
                        .isPresent();
        return drift ? new Refusal(Kind.REFUSED, RefusalCode.DRIFT, no.sentence()) : Refusal.of(no);
    }

    /** Checks that no leftovers of earlier rollouts block the plan. */
    void nothingLeftOver(Plan plan) throws Refusal {
        Optional<String> why = PendingCompensations.refusal(state.get(), plan);
        if (why.isPresent()) {
            throw new Refusal(Kind.REFUSED, RefusalCode.LEFT_OVER, why.get());
        }
    }

    /** Refuses a cluster with an active rollout, or whose hosts are being patched, because its observed state is no basis for a plan. */
    public void notBusy(String cluster) throws Refusal {
        notBusy(cluster, state.get().active(cluster));
    }

    /** The same for a plan, which may {@linkplain ClusterQueue pass} rollouts that only wait. */
    void notBusy(Plan plan) throws Refusal {
        notBusy(plan.cluster(), ClusterQueue.obstacle(state.get(), plan));
    }

    /** The same for a request. */
    public void notBusy(PlanRequest request) throws Refusal {
        notBusy(request.cluster(), ClusterQueue.obstacle(state.get(), request));
    }

    /** The same for a script's command, which may run while a rollout only waits. */
    public void notAtWork(String cluster, Run own) throws Refusal {
        noRollout(cluster, ClusterQueue.atWork(state.get(), cluster));
        noCommand(state.get()
                .runs()
                .commandingNodesOf(cluster)
                .filter(run -> !run.id().equals(own.id())));
    }

    private void notBusy(String cluster, Optional<RolloutState> obstacle) throws Refusal {
        noRollout(cluster, obstacle);
        noCommand(state.get().runs().commandingNodesOf(cluster));
    }

    private static void noCommand(Optional<Run> commanding) throws Refusal {
        if (commanding.isPresent()) {
            String id = commanding.get().id();
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.CLUSTER_BUSY,
                    "run " + id + " is running a command on the cluster's nodes; see 'rota why " + id + "'");
        }
    }

    private void noRollout(String cluster, Optional<RolloutState> active) throws Refusal {
        if (active.isPresent()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.CLUSTER_BUSY,
                    ClusterQueue.describe(active.get()) + "; see 'rota why "
                            + active.get().id() + "', or end it with 'rota rollouts abort "
                            + active.get().id() + "'");
        }
        Optional<String> patch = HostExclusion.patching(state.get(), cluster);
        if (patch.isPresent()) {
            throw new Refusal(Kind.REFUSED, RefusalCode.CLUSTER_BUSY, patch.get());
        }
    }

    /** The time limit of a command on a node; zero if the node lacks it, which {@link #hasCommands} refuses. */
    Duration timeLimit(String node, String command) {
        return Duration.ofMillis(agents.node(node)
                .command(command)
                .map(HostCommand::getTimeoutMs)
                .orElse(0));
    }

    /** A coordinator of 1.3.0 would run the undo of a reconfiguration as a return to the last good files, and report success. */
    void storable(Plan plan) throws Refusal {
        boolean undoesReconfiguration =
                plan.reconfiguration().isPresent() && plan.rollbackOf().isPresent();
        if ((undoesReconfiguration || plan.options().verify()) && !config.keepsWrites()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.FEATURE_LEVEL,
                    (undoesReconfiguration ? "undoing a reconfiguration" : "a drill")
                            + " needs Rota 1.4.0 on every coordinator; see 'rota coordinators list'");
        }
    }

    /** Checks that each node has the commands of its turn. */
    void hasCommands(Plan plan) throws Refusal {
        for (Map.Entry<Phase, String> command :
                plan.options().commands().names().entrySet()) {
            hasCommand(
                    plan.batches().stream()
                            .flatMap(batch -> batch.lanes().stream())
                            .filter(lane -> lane.steps().stream().anyMatch(step -> step.phase() == command.getKey()))
                            .map(Plan.Lane::node)
                            .distinct()
                            .toList(),
                    command.getValue());
        }
    }

    /** Checks that the agents of these nodes are connected. */
    public void connected(List<String> nodes) throws Refusal {
        List<String> silent =
                nodes.stream().filter(node -> !agents.node(node).connected()).toList();
        if (!silent.isEmpty()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NODE_SILENT,
                    "no agent is connected on " + NameLists.text(silent)
                            + "; start rota-agent there, or list the node under 'exclude'");
        }
    }

    /** Checks that the connected agents among these nodes have the command. */
    public void hasCommand(List<String> nodes, String command) throws Refusal {
        List<String> lacking = nodes.stream()
                .filter(node -> agents.node(node).connected()
                        && agents.node(node).command(command).isEmpty())
                .toList();
        if (!lacking.isEmpty()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NO_COMMAND,
                    "there is no command '" + command + "' on " + NameLists.text(lacking)
                            + "; define it there under the key 'commands' of the agent's configuration, and reload the agent");
        }
    }

    static Refusal stale(Plan plan, String what) {
        return new Refusal(
                Kind.REFUSED,
                RefusalCode.STALE_PLAN,
                "plan " + plan.id().substring(0, 12) + " is stale: " + what + "; make a new plan");
    }

    /** Checks that the coordinator and the agents have the recipe with that digest. */
    public void recipesMatch(Inventory.Cluster cluster, String digest) throws Refusal {
        Optional<Recipe> revision = config.recipes().find(cluster.recipe(), digest);
        if (revision.isEmpty()) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.STALE_PLAN,
                    "the coordinator's recipe " + cluster.recipe() + " has changed since planning; make a new plan");
        }
        Optional<PlanResult.Refused> differs = revisions.difference(cluster, revision.get());
        if (differs.isPresent()) {
            throw new Refusal(
                    Kind.REFUSED, RefusalCode.RECIPE_DIFFERS, differs.get().sentence());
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

    public static void notWithdrawn(Release release) throws Refusal {
        if (release.withdrawn().isPresent()) {
            Release.Withdrawal w = release.withdrawn().get();
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.RELEASE_WITHDRAWN,
                    release.product() + " " + release.version() + " was withdrawn by " + w.by() + ": " + w.reason());
        }
    }

    /** Refuses an upgrade to a file that its source has replaced. One that has begun with that file may be completed. */
    static void notReplaced(CoordinatorState s, Plan plan) throws Refusal {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            return;
        }
        for (PlannedHop hop : plan.hops()) {
            if (plan.members().stream().allMatch(m -> m.version().compareTo(hop.to()) < 0)
                    && !DataRecords.of(s, plan.cluster()).awaitsMigration(hop.to())) {
                notReplaced(s, plan.product(), hop.to(), plan.cluster());
            }
        }
    }

    public static void notReplaced(CoordinatorState s, String product, Version version, String cluster) throws Refusal {
        if (s.release(product, version)
                .filter(s.registry().releases()::replaced)
                .isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.RELEASE_REPLACED,
                    "the source has replaced the file of " + product + " " + version
                            + " since it was added; to use the new file, run 'rota releases remove " + product + " "
                            + version + "', then 'rota releases fetch " + cluster + " " + version + "'");
        }
    }
}

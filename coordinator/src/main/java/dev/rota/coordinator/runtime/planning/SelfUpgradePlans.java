package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.self.RotaHosts;
import dev.rota.coordinator.plan.self.SelfUpgradePlanner;
import dev.rota.coordinator.plan.self.SelfUpgradeRequest;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.cluster.SelfUpgradeRules;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.quorum.RotaObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Creates the plans of self-upgrades: asks the agents and coordinators, runs the planner and stores the result. Thread-safe. */
public final class SelfUpgradePlans {
    private final StateReader state;
    private final ClusterConfig config;
    private final Proposer proposer;
    private final ClusterRecipes revisions;
    private final AgentQueries queries;
    private final RotaObserver observer;
    private final Consumer<Plan> prefetch;
    private final Clock clock;

    public SelfUpgradePlans(
            StateReader state,
            ClusterConfig config,
            Proposer proposer,
            ClusterRecipes revisions,
            AgentQueries queries,
            RotaObserver observer,
            Consumer<Plan> prefetch,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.proposer = proposer;
        this.revisions = revisions;
        this.queries = queries;
        this.observer = observer;
        this.prefetch = prefetch;
        this.clock = clock;
    }

    /** Makes a plan. The release is looked up last, so that a client can learn every other refusal before it uploads one. */
    public CompletableFuture<Plan> plan(String requestId, SelfUpgradeRequest request, String by) {
        return proposer.prepare(() -> repeated(requestId), () -> {
            requireVacantName();
            Inventory inventory = config.inventory();
            List<String> nodes = inventory.clusters().stream()
                    .flatMap(c -> c.nodeNames().stream())
                    .toList();
            List<String> selected =
                    nodes.stream().filter(request.selection()::includes).toList();
            Recipe recipe = revisions.rota(selected);
            return () -> queries.packages(selected, recipe)
                    .thenCompose(answers -> observer.observe(nodes)
                            .thenApply(view -> new RotaHosts(request, inventory, view, ReloadCodec.fromWire(answers))))
                    .thenCompose(hosts -> proposer.submit(
                            () -> repeated(requestId), () -> store(requestId, request, recipe, hosts, by)));
        });
    }

    private void requireVacantName() throws Refusal {
        if (state.get().inventory().cluster(Operation.SelfUpgrade.CLUSTER).isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NAME_TAKEN,
                    "a self-upgrade needs the name '" + Operation.SelfUpgrade.CLUSTER + "'; rename that cluster");
        }
    }

    private Plan store(String requestId, SelfUpgradeRequest request, Recipe recipe, RotaHosts hosts, String by)
            throws Refusal {
        Optional<PlanResult.Refused> refused = hosts.refusal();
        if (refused.isPresent()) {
            throw Refusal.of(refused.get());
        }
        Release release = Catalogue.release(state.get(), recipe.name(), request.to());
        PlanPreconditions.notWithdrawn(release);
        PlanResult result = SelfUpgradePlanner.plan(request, recipe, hosts, release, clock.now(), by);
        if (result instanceof PlanResult.Refused no) {
            throw Refusal.of(no);
        }
        Plan plan = PlanCodec.address(((PlanResult.Planned) result).plan());
        if (!request.dryRun()) {
            requireNoConflict(state.get(), plan);
            proposer.propose(new Entry.PlanMade(requestId, plan));
            proposer.onCommit(() -> prefetch.accept(plan));
        }
        return plan;
    }

    /** Refuses any plan during a self-upgrade, and a self-upgrade during anything else. */
    static void requireNoConflict(CoordinatorState state, Plan plan) throws Refusal {
        Optional<String> conflict = SelfUpgradeExclusion.conflict(state, plan);
        if (conflict.isPresent()) {
            throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.CLUSTER_BUSY, conflict.get());
        }
    }

    /** What has changed since a self-upgrade was planned, on these connected hosts. */
    static Optional<String> staleness(Plan plan, List<String> nodes, AgentRegistry agents) {
        for (String node : nodes) {
            LiveNode agent = agents.node(node);
            // A coordinator's host also has a turn if only its coordinator is outdated.
            boolean asPlanned = Version.tryParse(agent.agentVersion())
                    .filter(runs -> runs.equals(plan.member(node).version())
                            || (SelfUpgradeRules.runsCoordinator(plan, node) && runs.compareTo(plan.to()) <= 0))
                    .isPresent();
            if (!asPlanned) {
                return Optional.of("the agent of node " + node + " now runs " + agent.agentVersion());
            }
        }
        return Optional.empty();
    }

    private Optional<Plan> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId))
                .map(state.get().plans()::get);
    }
}

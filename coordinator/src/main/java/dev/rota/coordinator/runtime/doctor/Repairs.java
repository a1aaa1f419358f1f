package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.FailedRollback;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.maintenance.PatchPlanner;
import dev.rota.coordinator.plan.rollback.RepairPlanner;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Starts repair rollouts that undo side effects left by earlier rollouts. */
public record Repairs(
        StateReader state,
        ClusterConfig config,
        ClusterRecipes revisions,
        Proposer proposer,
        ClusterObserver observer,
        PlanPreconditions preconditions,
        RolloutCommands rollouts,
        Clock clock) {

    /** The repair rollout, if one was started, and the compensations that it omits, with the reasons. */
    public record Outcome(Optional<RolloutState> rollout, List<RepairPlanner.Kept> kept) {
        public Outcome {
            kept = List.copyOf(kept);
        }
    }

    /**
     * Starts a repair of the compensations that can be undone.
     *
     * @param ids the ids of the compensations; empty for all of the cluster
     */
    public CompletableFuture<Outcome> repair(String requestId, String clusterName, List<String> ids, String by) {
        Supplier<Optional<Outcome>> earlier =
                () -> rollouts.repeated(requestId).map(r -> new Outcome(Optional.of(r), List.of()));
        return proposer.prepare(earlier, () -> {
            Inventory.Cluster cluster = config.cluster(clusterName);
            preconditions.notBusy(cluster.name());
            chosen(cluster, ids);
            return () -> observer.survey(cluster)
                    .thenApply(ClusterObserver.Report::nodes)
                    .thenCompose(view -> proposer.submit(earlier, () -> {
                        preconditions.notBusy(cluster.name());
                        preconditions.recipesMatch(
                                cluster, revisions.product(cluster).digest());
                        return begin(requestId, cluster, chosen(cluster, ids), view, by);
                    }));
        });
    }

    /** The plan with which {@link #repair} would undo the cluster's leftovers. */
    public Optional<Plan> preview(Inventory.Cluster cluster, Map<String, NodeObservation> view) throws Refusal {
        preconditions.notBusy(cluster.name());
        preconditions.recipesMatch(cluster, revisions.product(cluster).digest());
        return plan(cluster, chosen(cluster, List.of()), view, "").plan().map(PlanCodec::address);
    }

    private Outcome begin(
            String requestId,
            Inventory.Cluster cluster,
            List<Compensation> chosen,
            Map<String, NodeObservation> view,
            String by)
            throws Refusal {
        RepairPlanner.Result result = plan(cluster, chosen, view, by);
        if (result.plan().isEmpty()) {
            return new Outcome(Optional.empty(), result.kept());
        }
        Plan plan = PlanCodec.address(result.plan().get());
        proposer.propose(new Entry.PlanMade("", plan));

        List<BaselineProblem> known = BaselineProblem.of(cluster.nodeNames(), view, Optional.empty());
        return new Outcome(Optional.of(rollouts.start(requestId, plan, known, by)), result.kept());
    }

    /** Plans a repair from the given observations. */
    RepairPlanner.Result plan(
            Inventory.Cluster cluster, List<Compensation> chosen, Map<String, NodeObservation> view, String by) {
        Optional<Plan> cause = chosen.stream()
                .max(Comparator.comparing(Compensation::since))
                .flatMap(latest -> state.get().rollout(latest.rollout()))
                .map(RolloutState::plan);

        Recipe recipe = PatchPlanner.merged(revisions.forRepair(cluster, cause), revisions.system(cluster.nodeNames()));
        return RepairPlanner.plan(new RepairPlanner.Inputs(
                cluster,
                recipe,
                state.get().releasesOf(cluster.recipe()),
                chosen,
                RolloutHistory.startable(state.get(), cluster.name(), chosen),
                RolloutHistory.installed(state.get(), cluster.name()),
                view,
                clock.now(),
                by,
                DataRecords.of(state.get(), cluster.name()),
                failedRollbacks(cluster, chosen)));
    }

    /** Advice for each node whose last start was in a rollback that failed there, or whose restore or rejoin was interrupted. */
    private Map<String, String> failedRollbacks(Inventory.Cluster cluster, List<Compensation> chosen) {
        Map<String, String> advice = new HashMap<>();
        chosen.stream()
                .filter(c -> c.phase() == Phase.STOP
                        && state.get()
                                .rollout(c.rollout())
                                .filter(r -> r.plan().rejoins())
                                .isPresent())
                .forEach(c -> advice.put(
                        c.node(),
                        "rollout " + c.rollout() + " did not finish the rejoin of " + c.node()
                                + ", whose data may not fit its release"));
        Optional<String> unfinished = state.get()
                .rolloutsOf(cluster.name())
                .filter(r -> !r.plan().operation().keepsReleaseAndData())
                .reduce((earlier, later) -> later)
                .flatMap(FailedRollback::unfinishedRestore);
        Set<String> startable =
                RolloutHistory.startable(state.get(), cluster.name(), chosen).keySet();
        for (Compensation c : chosen) {
            state.get()
                    .rolloutsOf(cluster.name())
                    .filter(r -> r.attempts(c.node(), Phase.START) > 0)
                    .reduce((earlier, later) -> later)
                    .flatMap(r -> FailedRollback.advice(r, c.node()))
                    .or(() -> unfinished.filter(text -> !startable.contains(c.node())))
                    .ifPresent(text -> advice.put(c.node(), text));
        }
        return advice;
    }

    /** Empty if the coordinator has no recipe of that name. */
    Optional<Recipe> recipe(Inventory.Cluster cluster) {
        return config.recipes().find(cluster.recipe()).map(known -> revisions.product(cluster));
    }

    /** Selects all compensations of a node together, because a node must not return to service while it is outside the cluster. */
    private List<Compensation> chosen(Inventory.Cluster cluster, List<String> ids) throws Refusal {
        CoordinatorState s = state.get();
        List<Compensation> all = s.clusterFacts().leftOver(cluster.name());
        Set<String> unknown = new HashSet<>(ids);
        all.forEach(c -> unknown.remove(c.id()));
        if (!unknown.isEmpty()) {
            throw new Refusal(
                    Kind.NOT_FOUND,
                    RefusalCode.NO_PROBLEM,
                    "there is no leftover " + String.join(", ", unknown) + " in cluster " + cluster.name()
                            + "; 'rota doctor " + cluster.name() + "' lists the leftovers");
        }
        Set<String> nodes = new HashSet<>();
        all.stream()
                .filter(c -> ids.contains(c.id()) && Compensation.TAKES_OUT.contains(c.phase()))
                .forEach(c -> nodes.add(c.node()));
        List<Compensation> chosen = new ArrayList<>();
        for (Compensation c : all) {
            boolean together = Compensation.TAKES_OUT.contains(c.phase()) && nodes.contains(c.node());
            if (ids.isEmpty() || ids.contains(c.id()) || together) {
                chosen.add(c);
            }
        }
        return chosen;
    }
}

package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.MonitoringInputs;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.data.DataQuestions;
import dev.rota.coordinator.plan.maintenance.FinalizePlanner;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Starts the rollout that runs a pending finalize phase. Thread-safe. */
public final class Finalizations {
    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final Proposer proposer;
    private final ClusterObserver observer;
    private final PlanPreconditions preconditions;
    private final RolloutCommands rollouts;
    private final Clock clock;

    public Finalizations(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            Proposer proposer,
            ClusterObserver observer,
            PlanPreconditions preconditions,
            RolloutCommands rollouts,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.proposer = proposer;
        this.observer = observer;
        this.preconditions = preconditions;
        this.rollouts = rollouts;
        this.clock = clock;
    }

    /** Finalizes the upgrade that a rollout made, if every node runs its target. */
    public CompletableFuture<RolloutState> start(String requestId, String rolloutRef, String by) {
        return proposer.prepare(() -> rollouts.repeated(requestId), () -> {
            RolloutState upgrade = state.rollout(rolloutRef);
            preconditions.notBusy(upgrade.plan().cluster());
            Inventory.Cluster cluster = config.cluster(upgrade.plan().cluster());
            return () -> observer.survey(cluster)
                    .thenCompose(seen -> proposer.submit(() -> rollouts.repeated(requestId), () -> {
                        Plan plan = plan(cluster, pending(upgrade.id()), seen.nodes(), by);
                        proposer.propose(new Entry.PlanMade("", plan));
                        return rollouts.start(
                                requestId, plan, SmokeBaseline.of(plan, seen.nodes(), Optional.of(upgrade)), by);
                    }));
        });
    }

    private RolloutState pending(String rolloutRef) throws Refusal {
        RolloutState rollout = state.rollout(rolloutRef);
        preconditions.notBusy(rollout.plan().cluster());
        Inventory.Cluster cluster = config.cluster(rollout.plan().cluster());
        DataFit fit = new DataFit(revisions.product(cluster));
        var unknown = new DataQuestions(
                        cluster.name(), cluster.nodeNames(), fit, DataRecords.of(state.get(), cluster.name()))
                .open();
        if (fit.finalizes() && !unknown.isEmpty()) {
            throw Refusal.of(unknown.get(0).refusal());
        }
        Finalization progress = Finalization.of(state.get(), rollout);
        if (progress != Finalization.PENDING) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NOT_FINALIZABLE,
                    "rollout " + rollout.id()
                            + (progress == Finalization.DONE
                                    ? " is already finalized"
                                    : " has nothing to finalize: its recipe has no finalize phase, or the cluster does not run what it installed"));
        }
        return rollout;
    }

    /** The plan that {@link #start} would apply. */
    public Plan preview(Inventory.Cluster cluster, String upgrade, Map<String, NodeObservation> view) throws Refusal {
        return plan(cluster, pending(upgrade), view, "");
    }

    private Plan plan(Inventory.Cluster cluster, RolloutState upgrade, Map<String, NodeObservation> view, String by)
            throws Refusal {
        Recipe recipe = revisions.product(cluster);
        preconditions.recipesMatch(cluster, recipe.digest());
        PlanInputs in = new PlanInputs(
                cluster,
                recipe,
                state.get().releasesOf(cluster.recipe()),
                NoteSource.NONE,
                "",
                view,
                Map.of(),
                List.of(),
                clock.now(),
                by,
                new MonitoringInputs(Optional.empty(), List.of(), Optional.empty()),
                Map.of(),
                List.of(),
                Optional.empty(),
                ClusterData.UNKNOWN,
                Set.of());
        PlanResult result = FinalizePlanner.plan(in, upgrade.id(), upgrade.hop());
        if (result instanceof PlanResult.Refused refused) {
            throw Refusal.of(refused);
        }
        Plan plan = ((PlanResult.Planned) result).plan();
        return PlanCodec.address(plan.withOversight(plan.monitoringPolicy()
                .withSmokeTests(upgrade.plan().monitoringPolicy().smokeTests(), List.of())
                .withCensus(upgrade.plan().monitoringPolicy().census())));
    }
}

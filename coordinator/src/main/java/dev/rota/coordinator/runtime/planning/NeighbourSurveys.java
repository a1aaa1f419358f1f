package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.MonitoringInputs;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.maintenance.SharedHosts;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Surveys the clusters that share hosts with a cluster that is about to be patched. */
public final class NeighbourSurveys {
    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final ClusterObserver observer;
    private final PlanPreconditions preconditions;
    private final Clock clock;

    public NeighbourSurveys(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            ClusterObserver observer,
            PlanPreconditions preconditions,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.observer = observer;
        this.preconditions = preconditions;
        this.clock = clock;
    }

    /** The first of these nodes on each host. */
    List<String> onePerHost(List<String> nodes) {
        return SharedHosts.onePerHost(nodes, config.inventory().neighbours());
    }

    CompletableFuture<SharedHosts> survey(List<String> nodes) throws Refusal {
        Inventory inventory = config.inventory();
        Map<String, List<String>> beside = inventory.neighbours();
        Set<String> others = nodes.stream()
                .flatMap(n -> beside.getOrDefault(n, List.of()).stream())
                .collect(Collectors.toSet());
        List<CompletableFuture<PlanInputs>> surveys = new ArrayList<>();
        for (Inventory.Cluster listed : inventory.clusters()) {
            if (listed.nodeNames().stream().anyMatch(others::contains)) {
                Set<String> accepted = state.get().registry().acceptedData(listed.name());
                surveys.add(survey(config.cluster(listed.name())).thenCompose(in -> spared(in, others, accepted)));
            }
        }
        return CompletableFuture.allOf(surveys.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> new SharedHosts(
                        beside, surveys.stream().map(CompletableFuture::join).toList()));
    }

    /** Fails if one of the stopped nodes would lose data that nobody has given up. */
    private static CompletableFuture<PlanInputs> spared(PlanInputs in, Set<String> stopped, Set<String> accepted) {
        List<NodeObservation> seen = in.observations().values().stream()
                .filter(o -> stopped.contains(o.node()))
                .toList();
        return DataAcceptance.ofNeighbours(in.cluster().name(), seen, accepted)
                .map(CompletableFuture::<PlanInputs>failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(in));
    }

    private CompletableFuture<PlanInputs> survey(Inventory.Cluster cluster) throws Refusal {
        Recipe recipe = revisions.product(cluster);
        preconditions.recipesMatch(cluster, recipe.digest());
        Collection<Release> releases = state.get().releasesOf(cluster.recipe());
        return observer.survey(cluster, PlanCreation.questions(recipe))
                .thenApply(seen -> new PlanInputs(
                        cluster,
                        recipe,
                        releases,
                        NoteSource.NONE,
                        "",
                        seen.nodes(),
                        Map.of(),
                        List.of(),
                        clock.now(),
                        "",
                        MonitoringInputs.none(),
                        Map.of(),
                        List.of(),
                        Optional.empty(),
                        ClusterData.UNKNOWN,
                        Set.of()));
    }
}

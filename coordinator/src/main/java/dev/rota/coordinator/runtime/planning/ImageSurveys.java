package dev.rota.coordinator.runtime.planning;

import dev.rota.archive.ArchiveSource;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.ImageGuard;
import dev.rota.coordinator.plan.PlannedImages;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.planning.PlannerFactory.Prepared;
import dev.rota.internal.release.ImageNames;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the images of a cluster's nodes and of its catalogue. Thread-safe. */
public final class ImageSurveys {
    private static final Set<OperationKind> INSTALLING =
            Set.of(OperationKind.UPGRADE, OperationKind.ROLLBACK, OperationKind.RESTORE);

    private final AgentQueries agents;
    private final ArtifactStore store;
    private final Map<String, List<String>> read = new ConcurrentHashMap<>();

    public ImageSurveys(AgentQueries agents, ArtifactStore store) {
        this.agents = agents;
        this.store = store;
    }

    /** Adds the {@link ImageGuard} and the {@link PlannedImages} to a planner that installs releases. Reads files, so it must not run on the event loop. */
    CompletableFuture<Prepared> guard(
            CoordinatorState state, String cluster, Recipe recipe, Prepared prepared, ClusterObserver.Report seen) {
        Collection<NodeObservation> nodes = seen.nodes().values();
        Map<String, List<String>> offered = new HashMap<>();
        if (Compose.supports(recipe) && INSTALLING.contains(prepared.kind()) && !nodes.isEmpty()) {
            state.releasesOf(recipe.name())
                    .forEach(r -> offered.computeIfAbsent(r.artifact().sha256(), this::images));
        }
        if (offered.values().stream().allMatch(List::isEmpty)) {
            return CompletableFuture.completedFuture(prepared);
        }
        Set<String> ran = Stream.concat(
                        nodes.stream().map(NodeObservation::artifactSha256),
                        state.rollouts().values().stream()
                                .filter(r -> r.plan().cluster().equals(cluster))
                                .flatMap(r -> r.plan().members().stream())
                                .map(Plan.Member::artifactSha256))
                .collect(Collectors.toSet());
        return agents.origins(nodes.stream().map(NodeObservation::node).toList(), recipe)
                .thenApply(answers -> {
                    SortedMap<String, String> running = new TreeMap<>();
                    answers.forEach((node, answer) ->
                            running.put(node, answer.getOrigin().getImage()));
                    running.values().removeIf(String::isEmpty);
                    SortedMap<String, PlannedImages.Running> described = new TreeMap<>();
                    answers.forEach((node, answer) -> {
                        ReleaseOrigin origin = answer.getOrigin();
                        String digest = origin.getImagePulled().isEmpty() ? "" : "@" + origin.getImagePulled();
                        described.put(
                                node,
                                new PlannedImages.Running(
                                        origin.getImage() + digest, new TreeMap<>(origin.getMovingImagesMap())));
                    });
                    described.keySet().retainAll(running.keySet());
                    PlannedImages images = new PlannedImages(described, offered);
                    ImageGuard guard = new ImageGuard(running, offered, ran);
                    return new Prepared(
                            prepared.kind(), now -> images.recording(guard.guarding(prepared.planner(now))));
                });
    }

    private List<String> images(String sha256) {
        try (ArtifactStore.Content content = store.open(sha256)) {
            ArchiveSource source = content::read;
            return read.computeIfAbsent(sha256, key -> ImageNames.in(source.stream(content.sizeBytes())));
        } catch (IOException | UncheckedIOException e) {
            // A new leader may not have the file yet. The nodes check the image in any case.
            return List.of();
        }
    }
}

package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.internal.release.ImageNames;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Lists the releases that a cluster's source offers. Thread-safe. */
public final class ReleaseFinder {
    private final StateReader state;
    private final PolicyConditions conditions;
    private final ClusterConfig config;
    private final AgentQueries agents;
    private final ReleaseSources sources;
    private final Executor workers;

    public ReleaseFinder(
            StateReader state,
            PolicyConditions conditions,
            ClusterConfig config,
            AgentQueries agents,
            ReleaseSources sources,
            Executor workers) {
        this.state = state;
        this.conditions = conditions;
        this.config = config;
        this.agents = agents;
        this.sources = sources;
        this.workers = workers;
    }

    /** A blocking operation on the release sources. */
    interface Task<T> {
        T run(ReleaseSources sources) throws IOException, Refusal;
    }

    /** Runs a task on a worker, and turns its failure into a refusal. */
    <T> CompletableFuture<T> run(Task<T> task) {
        return CompletableFuture.supplyAsync(
                () -> Futures.unchecked(() -> {
                    try {
                        return task.run(sources);
                    } catch (IOException e) {
                        Refusal no = e instanceof ReleaseSources.VerificationException
                                ? new Refusal(
                                        Refusal.Kind.REFUSED,
                                        RefusalCode.BAD_ARTIFACT,
                                        e.getMessage() + "; the release was not added")
                                : unavailable(String.valueOf(e.getMessage()));
                        no.initCause(e);
                        throw no;
                    }
                }),
                workers);
    }

    Recipe recipe(Inventory.Cluster cluster) throws Refusal {
        return config.recipes().find(config.cluster(cluster.name()).recipe()).orElseThrow();
    }

    /** {@code silent} are the nodes that were asked for their source and did not answer. */
    record Found(Listing listing, List<String> silent) {
        /** Why the listing may be incomplete. */
        Optional<String> doubt() {
            return silent.isEmpty()
                    ? listing.doubt()
                    : Optional.of(
                            "the source of " + NameLists.text(silent) + " is unknown, because no agent answered there");
        }
    }

    CompletableFuture<Found> list(Inventory.Cluster cluster) {
        return run(s -> s.mirrored(config.releases(), recipe(cluster)))
                .thenCompose(mirrored -> mirrored.isPresent()
                        ? CompletableFuture.completedFuture(new Found(mirrored.get(), List.of()))
                        : listByOrigin(cluster));
    }

    private CompletableFuture<Found> listByOrigin(Inventory.Cluster cluster) {
        return agents.origins(cluster.nodeNames(), Futures.unchecked(() -> recipe(cluster)))
                .thenCompose(answers -> run(s -> new Found(
                        s.list(
                                config.releases(),
                                recipe(cluster),
                                new ReleaseSources.Installation(
                                        common(answers),
                                        architectures(answers),
                                        conditions.oldest(cluster),
                                        state.get().releasesOf(cluster.recipe()))),
                        cluster.nodeNames().stream()
                                .filter(node -> !answers.containsKey(node))
                                .toList())));
    }

    private static Set<String> architectures(Map<String, ModuleList> answers) {
        return answers.values().stream()
                .map(a -> a.getOrigin().getArchitecture())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Nodes that do not answer are left to the plan, which may exclude them. */
    static ReleaseOrigin common(SortedMap<String, ModuleList> answers) throws Refusal {
        if (answers.isEmpty()) {
            throw unavailable(
                    "no agent of the cluster has said where its node gets releases; 'rota status' shows whether one is connected");
        }
        ReleaseOrigin first = answers.values().iterator().next().getOrigin();
        Map<String, String> versions = new TreeMap<>(first.getPackageVersionsMap());
        for (Map.Entry<String, ModuleList> answer : answers.entrySet()) {
            ModuleList list = answer.getValue();
            if (list.getCode().equals(StepCode.NOT_PROVEN.name())) {
                // The release may well exist.
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NODE_SILENT,
                        "node " + answer.getKey() + " cannot tell where it gets releases: "
                                + String.join("; ", list.getProblemsList()));
            }
            if (!list.hasOrigin()) {
                throw unavailable("node " + answer.getKey() + ": "
                        + list.getProblemsList().stream()
                                .filter(p -> !RefusalCode.NO_MODULES.matches(list.getCode()))
                                .findFirst()
                                .orElse("its agent reported no source"));
            }
            if (!describe(list.getOrigin()).equals(describe(first))) {
                throw unavailable("the nodes have different sources: " + answers.firstKey() + " has " + describe(first)
                        + ", and " + answer.getKey() + " has " + describe(list.getOrigin()));
            }
            versions.keySet().retainAll(list.getOrigin().getPackageVersionsMap().keySet());
            // Without a revision, each node takes its own newest one.
            versions.replaceAll((release, version) ->
                    version.equals(list.getOrigin().getPackageVersionsOrThrow(release)) ? version : release);
        }
        ReleaseOrigin.Builder common = first.toBuilder();
        if (answers.values().stream()
                .anyMatch(a -> a.getOrigin().getImageDigestsList().stream()
                        .noneMatch(first.getImageDigestsList()::contains))) {
            common.clearImageDigests().clearImagePulled();
        }
        return common.clearPackageVersions().putAllPackageVersions(versions).build();
    }

    private static String describe(ReleaseOrigin origin) {
        return switch (origin.getFromCase()) {
            case PACKAGE_NAME ->
                "package " + origin.getPackageName()
                        + origin.getPackageVersionsMap().keySet().stream()
                                .flatMap(v -> Version.tryParse(v).stream())
                                .max(Comparator.naturalOrder())
                                .map(v -> " up to " + v)
                                .orElse(" in no repository");
            case IMAGE -> "image " + ImageNames.repository(origin.getImage());
            case SOURCE -> "source " + (origin.getSource() + 1) + " of the recipe";
            case FROM_NOT_SET -> "none";
        };
    }

    static Refusal unavailable(String sentence) {
        return new Refusal(Refusal.Kind.NOT_FOUND, RefusalCode.NO_RELEASE, sentence);
    }
}

package dev.rota.coordinator.service;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.release.ReleaseFetcher;
import dev.rota.coordinator.runtime.release.ReleaseWatches;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.view.AvailableReleaseViews;
import dev.rota.wire.operator.v1.CheckReleasesRequest;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.ReleaseChecks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Checks release sources and fetches from them. See {@code sources.proto} for the contract. */
public final class ReleaseSourceService {
    private final RequestGate gate;
    private final ClusterConfig config;
    private final ReleaseWatches watches;
    private final ReleaseFetcher fetcher;
    private final AvailableReleaseViews views;

    ReleaseSourceService(
            RequestGate gate,
            ClusterConfig config,
            ReleaseWatches watches,
            ReleaseFetcher fetcher,
            AvailableReleaseViews views) {
        this.gate = gate;
        this.config = config;
        this.watches = watches;
        this.fetcher = fetcher;
        this.views = views;
    }

    public CompletableFuture<ReleaseChecks> check(Identity caller, CheckReleasesRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.clusterIfNamed(q.getCluster()), by -> {
            gate.requireLeader();
            List<Inventory.Cluster> clusters = q.getCluster().isEmpty()
                    ? gate.rights(caller).clusters().stream()
                            .filter(c -> !c.recipe().equals(Recipes.SYSTEM))
                            .toList()
                    : List.of(config.cluster(q.getCluster()));
            return gate.respond(
                    CompletableFuture.allOf(
                            clusters.stream().map(watches::check).toArray(CompletableFuture<?>[]::new)),
                    done -> ReleaseChecks.newBuilder()
                            .addAllClusters(clusters.stream()
                                    .map(c -> views.of(c.name()))
                                    .toList())
                            .build());
        });
    }

    public CompletableFuture<FetchedRelease> fetch(Identity caller, FetchReleaseRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.cluster(q.getCluster()), by -> {
            Optional<Version> wanted =
                    q.getVersion().equals("latest") ? Optional.empty() : Optional.of(Requests.version(q.getVersion()));
            gate.requireLeader();
            Inventory.Cluster cluster = config.cluster(q.getCluster());
            gate.require(caller, rights -> rights.changeProduct(cluster.recipe()));
            if (cluster.recipe().equals(Recipes.ROTA)) {
                RequestGate.authorize(caller, Role.ADMIN);
            }
            return gate.respond(
                    fetcher.fetch(cluster, wanted, by),
                    fetched -> FetchedRelease.newBuilder()
                            .setProduct(cluster.recipe())
                            .setVersion(fetched.version().text())
                            .setSource(fetched.source())
                            .addAllDetails(fetched.details())
                            .build());
        });
    }
}

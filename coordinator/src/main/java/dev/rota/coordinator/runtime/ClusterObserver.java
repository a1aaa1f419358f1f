package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.NodeObservation;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Takes fresh observations for operator requests. Thread-safe; the futures complete on the loop. */
final class ClusterObserver {
    private final ClusterConfig config;
    private final Looks looks;
    private final Checks checks;
    private final Executor loop;

    ClusterObserver(ClusterConfig config, Looks looks, Checks checks, Executor loop) {
        this.config = config;
        this.looks = looks;
        this.checks = checks;
        this.loop = loop;
    }

    /** What the nodes report, and the error of the external probe if it fails. */
    record Report(SortedMap<String, NodeObservation> nodes, Optional<String> probeFailure) {}

    /** Observes nodes; those that do not answer in time are absent. */
    CompletableFuture<SortedMap<String, NodeObservation>> observe(List<String> nodes) {
        CompletableFuture<SortedMap<String, NodeObservation>> result = new CompletableFuture<>();
        return CompletableFuture.runAsync(() -> looks.start(nodes, false, result::complete), loop)
                .thenCompose(started -> result);
    }

    /** Probes the cluster's service, then surveys its nodes as planning requires. */
    CompletableFuture<Report> survey(Inventory.Cluster cluster) {
        CompletableFuture<Report> result = new CompletableFuture<>();
        Consumer<Optional<String>> survey =
                failure -> looks.survey(cluster.nodeNames(), nodes -> result.complete(new Report(nodes, failure)));
        return CompletableFuture.runAsync(() -> probe(cluster, survey), loop).thenCompose(started -> result);
    }

    private void probe(Inventory.Cluster cluster, Consumer<Optional<String>> failure) {
        config.checks(cluster.name())
                .probe()
                .ifPresentOrElse(
                        p -> checks.ask(
                                p.check(),
                                p.timeout(),
                                a -> failure.accept(a.ok() ? Optional.empty() : Optional.of(a.said()))),
                        () -> failure.accept(Optional.empty()));
    }
}

package dev.rota.coordinator.runtime.advice;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.doctor.Assessment;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps each cluster's advice while its rollouts and nodes stay as they are, so that reading it again needs no survey. Thread-safe. */
public final class AdviceCache {
    private static final Logger LOG = LoggerFactory.getLogger(AdviceCache.class);

    private final Map<String, Cached> cached = new ConcurrentHashMap<>();
    private final Map<String, Cached> completed = new ConcurrentHashMap<>();
    private final Adviser adviser;
    private final ClusterObserver observer;
    private final AgentRegistry agents;
    private final Executor executor;

    private record Cached(List<Object> basis, Instant at, CompletableFuture<Advice> advice) {}

    public AdviceCache(Adviser adviser, ClusterObserver observer, AgentRegistry agents, Executor executor) {
        this.adviser = adviser;
        this.observer = observer;
        this.agents = agents;
        this.executor = executor;
    }

    /** Advice from a new survey. One during which a rollout stopped shows the nodes in mid-step, and is repeated. */
    public CompletableFuture<Advice> fresh(Inventory.Cluster cluster) {
        boolean moving = moving(cluster);
        return from(
                cluster,
                observer.survey(cluster)
                        .thenCompose(seen -> moving && !moving(cluster)
                                ? observer.survey(cluster)
                                : CompletableFuture.completedFuture(seen))
                        .thenCombine(
                                adviser.situations().assessor().doctor().listModules(cluster), (seen, listed) -> seen));
    }

    /** Advice from the caller's survey. */
    public CompletableFuture<Advice> from(Inventory.Cluster cluster, CompletableFuture<ClusterObserver.Report> survey) {
        CompletableFuture<Advice> advice = survey.thenComposeAsync(
                        seen -> Futures.unchecked(() -> adviser.advise(cluster, seen)), executor)
                .whenComplete((result, failure) -> {
                    if (failure != null && !(Futures.cause(failure) instanceof Refusal)) {
                        LOG.error("cannot advise on cluster {}", cluster.name(), failure);
                    }
                });
        Cached entry = new Cached(basis(cluster), adviser.situations().clock().now(), advice);
        cached.put(cluster.name(), entry);
        var unused = advice.thenRun(() -> completed.put(cluster.name(), entry));
        return advice;
    }

    /** Advice that is no older than that, or is being made. */
    public CompletableFuture<Advice> recent(Inventory.Cluster cluster, Duration age) {
        Cached last = cached.get(cluster.name());
        return last != null
                        && last.basis().equals(basis(cluster))
                        && !last.advice().isCompletedExceptionally()
                        && (!last.advice().isDone() || younger(last, age))
                ? last.advice()
                : fresh(cluster);
    }

    /** The same for a view that is polled: while the advice is renewed, the previous one stands in for up to three times that age. */
    public CompletableFuture<Advice> latest(Inventory.Cluster cluster, Duration age) {
        CompletableFuture<Advice> renewed = recent(cluster, age);
        Cached last = completed.get(cluster.name());
        return !renewed.isDone()
                        && last != null
                        && last.basis().equals(basis(cluster))
                        && younger(last, age.multipliedBy(3))
                ? last.advice()
                : renewed;
    }

    private boolean younger(Cached entry, Duration age) {
        return Duration.between(entry.at(), adviser.situations().clock().now())
                        .abs()
                        .compareTo(age)
                < 0;
    }

    /** The assessment without a survey. Trouble that the last survey has shown stands while the cluster stays as it was. */
    public Assessment known(Inventory.Cluster cluster) {
        Assessment now = adviser.situations().assessor().known(cluster);
        Cached last = completed.get(cluster.name());
        if (!now.trouble().isEmpty() || last == null || !last.basis().equals(basis(cluster))) {
            return now;
        }
        Assessment surveyed = last.advice().join().assessment();
        return new Assessment(surveyed.trouble(), now.upkeep(), now.warnings(), surveyed.nobodyServes());
    }

    /** Whether the cluster is held, or is idle with a problem that is known without a survey. */
    public boolean troubled(Inventory.Cluster cluster) {
        return state().active(cluster.name())
                .filter(r -> !ClusterQueue.waitsToBegin(r))
                .map(r -> r.status() instanceof RolloutStatus.Held)
                .orElseGet(() -> cluster.nodeNames().stream()
                                .anyMatch(node -> agents.node(node).connected())
                        && !known(cluster).trouble().isEmpty());
    }

    private boolean moving(Inventory.Cluster cluster) {
        return state().active(cluster.name())
                .filter(r -> r.status().waitsSince().isEmpty())
                .isPresent();
    }

    private CoordinatorState state() {
        return adviser.situations().state().get();
    }

    private List<Object> basis(Inventory.Cluster cluster) {
        CoordinatorState s = state();
        return List.of(
                s.rolloutOrder(),
                s.planOrder(),
                s.active(cluster.name())
                        .map(r -> List.of(
                                r.status(),
                                r.history().size(),
                                adviser.check().controls().adoption().status(r))),
                s.clusterFacts(),
                s.calendar(),
                s.releasesOf(cluster.recipe()),
                s.registry().approvals(),
                s.registry().hopFailures(),
                cluster.nodeNames().stream()
                        .map(agents::node)
                        .map(n -> List.of(
                                n.connected(),
                                n.observation().map(o -> List.of(o.version(), o.healthy(), o.members()))))
                        .toList());
    }
}

package dev.rota.coordinator.runtime.monitoring;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.monitoring.MetricQuery;
import dev.rota.coordinator.domain.monitoring.MetricResult;
import dev.rota.coordinator.domain.monitoring.MetricVerdict;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.MetricCheck;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Evaluates the queries of a plan's metric gates, with the credentials of the local configuration. Confined to the event loop. */
public final class MetricQueries {
    /** A trial queries each node separately, to find wrong labels. This bounds the time it takes. */
    private static final int TRIAL_NODES = 5;

    private final LoopChecks checks;
    private final Function<String, ClusterChecks> clusters;

    public MetricQueries(LoopChecks checks, Function<String, ClusterChecks> clusters) {
        this.checks = checks;
        this.clusters = clusters;
    }

    /** Evaluates what the rollout's open metric gate needs. */
    public void evaluate(RolloutState s, Consumer<Map<MetricQuery, MetricResult>> done) {
        List<MetricQuery> queries = MetricCheck.of(s).stream()
                .flatMap(MetricCheck::queries)
                .distinct()
                .toList();
        Map<MetricQuery, MetricResult> results = new HashMap<>();
        for (MetricQuery query : queries) {
            evaluate(s.plan(), query, result -> {
                results.put(query, result);
                if (results.size() == queries.size()) {
                    done.accept(results);
                }
            });
        }
    }

    /**
     * Tries the gates on the first nodes before any is changed. Fails with a {@link Refusal} if a query fails. Missing data and a breach
     * are only warnings, because the new release may add the metric or be the fix.
     */
    public CompletableFuture<List<String>> trial(Plan plan) {
        MetricPolicy policy = plan.monitoringPolicy().metrics().orElseThrow();
        List<String> nodes = plan.batches().stream()
                .filter(b -> b.has(Phase.VERIFY))
                .flatMap(b -> b.lanes().stream())
                .map(Plan.Lane::node)
                .distinct()
                .limit(TRIAL_NODES)
                .toList();
        CompletableFuture<List<String>> warnings = CompletableFuture.completedFuture(List.of());
        for (MetricGate gate : policy.gates()) {
            warnings = warnings.thenCompose(before -> trial(plan, policy, gate, nodes)
                    .thenApply(more ->
                            Stream.concat(before.stream(), more.stream()).toList()));
        }
        return warnings;
    }

    private CompletableFuture<Optional<String>> trial(
            Plan plan, MetricPolicy policy, MetricGate gate, List<String> nodes) {
        CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
        Map<String, String> warnings = new HashMap<>();
        List<String> waiting = new ArrayList<>(nodes);
        for (String node : nodes) {
            MetricQuery query = new MetricQuery(policy.expand(gate, List.of(node)), Optional.empty());
            evaluate(plan, query, result -> {
                MetricVerdict verdict = MetricVerdict.of(gate, result, Optional.empty());
                String sentence = "metric gate " + verdict.sentence(gate.name());
                if (!result.error().isEmpty()) {
                    outcome.completeExceptionally(new Refusal(
                            Refusal.Kind.REFUSED,
                            RefusalCode.METRIC_QUERY,
                            sentence + "; check Prometheus at " + policy.prometheus() + " and the query "
                                    + query.text()));
                } else if (!verdict.passed()) {
                    warnings.put(
                            node,
                            "before the turn of " + node + ", " + sentence
                                    + "; unless that changes, the gate will fail. The query is " + query.text());
                }
                waiting.remove(node);
                if (waiting.isEmpty()) {
                    outcome.complete(nodes.stream()
                            .filter(warnings::containsKey)
                            .findFirst()
                            .map(warnings::get));
                }
            });
        }
        return nodes.isEmpty() ? CompletableFuture.completedFuture(Optional.empty()) : outcome;
    }

    /** Credentials are sent only to the address that they are configured for. */
    private void evaluate(Plan plan, MetricQuery query, Consumer<MetricResult> done) {
        String prometheus = plan.monitoringPolicy().metrics().orElseThrow().prometheus();
        clusters.apply(plan.cluster())
                .metrics()
                .filter(own -> own.policy().prometheus().equals(prometheus))
                .ifPresentOrElse(
                        own -> checks.ask(
                                new Check.Query(prometheus, own.headers(), query),
                                own.timeout(),
                                a -> done.accept(
                                        a.ok()
                                                ? MetricResult.of(a.series())
                                                : MetricResult.failed(
                                                        a.said().isEmpty() ? "no reason given" : a.said()))),
                        () -> done.accept(MetricResult.failed(
                                "the leader's configuration has no metric gates with " + prometheus)));
    }
}

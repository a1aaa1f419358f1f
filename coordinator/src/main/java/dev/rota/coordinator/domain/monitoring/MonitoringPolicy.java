package dev.rota.coordinator.domain.monitoring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The external probe, budget, blockers and stability period of a rollout.
 *
 * @param probe the external probe, if any
 * @param budget needs a probe
 * @param blockers external checks that run before each node is taken out of service
 * @param blockedLimit how long blockers may block before the rollout is held
 * @param between how long the cluster must stay healthy before the next node is taken out; empty means the recipe's
 *     value in a request, and no wait in a plan
 * @param known the problems that existed when the plan was made
 * @param metrics the metric gates, if any
 * @param smokeTests the names of the nodes' tests at planning
 * @param census the titles of their census queries; without those or tests, the rollout has no smoke gates
 * @param untested says on which nodes no login is tested; empty if there are none
 */
public record MonitoringPolicy(
        Optional<ProbePlan> probe,
        Budget budget,
        List<BlockerPlan> blockers,
        Duration blockedLimit,
        Optional<Duration> between,
        List<BaselineProblem> known,
        Optional<MetricPolicy> metrics,
        List<String> smokeTests,
        List<String> census,
        String untested) {
    /** The default for {@code blockedLimit}. */
    public static final Duration BLOCKED_LIMIT = Duration.ofHours(1);

    public MonitoringPolicy {
        blockers = List.copyOf(blockers);
        known = List.copyOf(known);
        smokeTests = List.copyOf(smokeTests);
        census = List.copyOf(census);
    }

    public MonitoringPolicy(
            Optional<ProbePlan> probe,
            Budget budget,
            List<BlockerPlan> blockers,
            Duration blockedLimit,
            Optional<Duration> between,
            List<BaselineProblem> known) {
        this(probe, budget, blockers, blockedLimit, between, known, Optional.empty(), List.of(), List.of(), "");
    }

    public MonitoringPolicy withMetrics(Optional<MetricPolicy> gates) {
        return new MonitoringPolicy(
                probe, budget, blockers, blockedLimit, between, known, gates, smokeTests, census, untested);
    }

    /** Adds smoke gates for these tests, and records those that already fail. */
    public MonitoringPolicy withSmokeTests(List<String> tests, List<BaselineProblem> failing) {
        List<BaselineProblem> all =
                Stream.concat(known.stream(), failing.stream()).toList();
        return new MonitoringPolicy(
                probe, budget, blockers, blockedLimit, between, all, metrics, tests, census, untested);
    }

    public MonitoringPolicy withCensus(List<String> titles) {
        return new MonitoringPolicy(
                probe, budget, blockers, blockedLimit, between, known, metrics, smokeTests, titles, untested);
    }

    public MonitoringPolicy withUntested(String sentence) {
        return new MonitoringPolicy(
                probe, budget, blockers, blockedLimit, between, known, metrics, smokeTests, census, sentence);
    }

    public boolean takesCensus() {
        return !census.isEmpty();
    }

    public boolean runsSmokeTests() {
        return !smokeTests.isEmpty() || takesCensus();
    }

    /** How long the whole cluster must stay healthy between two turns. */
    public Duration betweenStable() {
        return between.orElse(Duration.ZERO);
    }

    /** The policy without external monitoring. */
    public static MonitoringPolicy none() {
        return new MonitoringPolicy(
                Optional.empty(), Budget.none(), List.of(), BLOCKED_LIMIT, Optional.empty(), List.of());
    }
}

package dev.rota.coordinator.port.check;

import dev.rota.coordinator.domain.monitoring.BlockerPlan;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The external probe, blockers, quorum rule and default plan options configured for a cluster.
 *
 * @param probe the service's probe, if any
 * @param blockers the blockers, with unique names
 * @param quorum a majority of the members must stay up, whatever the recipe says
 * @param approval a second operator must approve a plan before it is applied
 * @param review when a plan needs a verdict on its release notes
 * @param metrics the metric gates, if any
 * @param rehearsal a soft upgrade must be rehearsed first
 * @param retest how often the smoke tests are repeated when nothing has changed; empty if they run only on request and in rollouts
 */
public record ClusterChecks(
        Optional<Probe> probe,
        List<Blocker> blockers,
        boolean quorum,
        PlanDefaults defaults,
        boolean approval,
        ReviewRule review,
        Optional<Metrics> metrics,
        boolean rehearsal,
        Optional<Duration> retest) {
    public static final Duration RETEST = Duration.ofMinutes(15);

    public ClusterChecks {
        blockers = List.copyOf(blockers);
    }

    /** With the default interval of the smoke tests. */
    public ClusterChecks(
            Optional<Probe> probe,
            List<Blocker> blockers,
            boolean quorum,
            PlanDefaults defaults,
            boolean approval,
            ReviewRule review,
            Optional<Metrics> metrics,
            boolean rehearsal) {
        this(probe, blockers, quorum, defaults, approval, review, metrics, rehearsal, Optional.of(RETEST));
    }

    public ClusterChecks(Optional<Probe> probe, List<Blocker> blockers) {
        this(probe, blockers, false, PlanDefaults.NONE, false, ReviewRule.OPTIONAL, Optional.empty(), false);
    }

    public static ClusterChecks none() {
        return new ClusterChecks(Optional.empty(), List.of());
    }

    /**
     * The probe of a service.
     *
     * @param every the interval from the start of one probe to the start of the next
     */
    public record Probe(Check check, Duration every, Duration timeout) {
        public ProbePlan plan() {
            return new ProbePlan(check.what(), every, timeout);
        }
    }

    /**
     * A check that delays the next turn unless it passes.
     *
     * @param every how long a result stays valid
     */
    public record Blocker(String name, Check check, Duration every, Duration timeout) {
        public BlockerPlan plan() {
            return new BlockerPlan(name, check.what());
        }
    }

    /**
     * Metric gates, and how Prometheus is queried.
     *
     * @param headers may contain secrets, and are not part of a plan
     */
    public record Metrics(MetricPolicy policy, Map<String, String> headers, Duration timeout) {}

    public Optional<MetricPolicy> metricPolicy() {
        return metrics.map(Metrics::policy);
    }

    public ClusterChecks withReview(ReviewRule rule) {
        return new ClusterChecks(probe, blockers, quorum, defaults, approval, rule, metrics, rehearsal, retest);
    }

    public Optional<ProbePlan> probePlan() {
        return probe.map(Probe::plan);
    }

    public List<BlockerPlan> blockerPlans() {
        return blockers.stream().map(Blocker::plan).toList();
    }
}

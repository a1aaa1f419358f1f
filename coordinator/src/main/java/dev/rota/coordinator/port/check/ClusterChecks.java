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
 * @param probe of the service; empty: it is not probed
 * @param blockers each with a name of its own
 * @param quorum a majority of the members must stay up, whatever the recipe says
 * @param approval a second operator must approve a plan before it is applied
 * @param review when a plan needs a verdict on its release notes
 * @param metrics the metric gates, if any
 * @param rehearsal a soft upgrade must be rehearsed first
 */
public record ClusterChecks(
        Optional<Probe> probe,
        List<Blocker> blockers,
        boolean quorum,
        PlanDefaults defaults,
        boolean approval,
        ReviewRule review,
        Optional<Metrics> metrics,
        boolean rehearsal) {
    /** Copies the list. */
    public ClusterChecks {
        blockers = List.copyOf(blockers);
    }

    /** Without metric gates. */
    public ClusterChecks(
            Optional<Probe> probe,
            List<Blocker> blockers,
            boolean quorum,
            PlanDefaults defaults,
            boolean approval,
            ReviewRule review) {
        this(probe, blockers, quorum, defaults, approval, review, Optional.empty(), false);
    }

    /** Without the need for a review. */
    public ClusterChecks(
            Optional<Probe> probe, List<Blocker> blockers, boolean quorum, PlanDefaults defaults, boolean approval) {
        this(probe, blockers, quorum, defaults, approval, ReviewRule.OPTIONAL);
    }

    /** Without the need for approval. */
    public ClusterChecks(Optional<Probe> probe, List<Blocker> blockers, boolean quorum, PlanDefaults defaults) {
        this(probe, blockers, quorum, defaults, false);
    }

    /** Without default plan options. */
    public ClusterChecks(Optional<Probe> probe, List<Blocker> blockers, boolean quorum) {
        this(probe, blockers, quorum, PlanDefaults.NONE);
    }

    /** Without a quorum rule of its own. */
    public ClusterChecks(Optional<Probe> probe, List<Blocker> blockers) {
        this(probe, blockers, false);
    }

    /** Nothing. */
    public static ClusterChecks none() {
        return new ClusterChecks(Optional.empty(), List.of());
    }

    /**
     * How the service is probed.
     *
     * @param every from the beginning of one to that of the next
     */
    public record Probe(Check check, Duration every, Duration timeout) {
        /** As a plan names it. */
        public ProbePlan plan() {
            return new ProbePlan(check.what(), every, timeout);
        }
    }

    /**
     * What may keep the next node from being taken out: anything but a good answer does.
     *
     * @param every an answer counts for that long
     */
    public record Blocker(String name, Check check, Duration every, Duration timeout) {
        /** As a plan names it. */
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

    public ClusterChecks withMetrics(Optional<Metrics> gates) {
        return new ClusterChecks(probe, blockers, quorum, defaults, approval, review, gates, rehearsal);
    }

    /** The metric gates as a plan contains them. */
    public Optional<MetricPolicy> metricPolicy() {
        return metrics.map(Metrics::policy);
    }

    public ClusterChecks withReview(ReviewRule rule) {
        return new ClusterChecks(probe, blockers, quorum, defaults, approval, rule, metrics, rehearsal);
    }

    /** The probe as a plan names it. */
    public Optional<ProbePlan> probePlan() {
        return probe.map(Probe::plan);
    }

    /** The blockers as a plan names them. */
    public List<BlockerPlan> blockerPlans() {
        return blockers.stream().map(Blocker::plan).toList();
    }
}

package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.ClusterSurvey;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Detects changes to a plan's inputs since it was created. */
public final class PlanStaleness {

    private final StateReader state;
    private final ClusterConfig config;

    public PlanStaleness(StateReader state, ClusterConfig config) {
        this.state = state;
        this.config = config;
    }

    /**
     * What has changed since the plan was made, of what it rests on; the nodes are not looked at.
     *
     * @param modules what the agents say now of modules it has loaded again, as its basis has it
     * @param view of the nodes
     */
    Optional<String> basis(Plan plan, Map<String, NodeObservation> view, SortedMap<String, String> modules) {
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(plan.cluster());
        if (cluster.isEmpty()) {
            return Optional.of("cluster " + plan.cluster() + " no longer exists");
        }
        SortedMap<String, String> now = PlanBasis.of(
                cluster.get(),
                state.get().releasesOf(plan.product()),
                PlanBasis.notes(state.get().notes(plan.product())),
                plan.from(),
                plan.to());
        now.putAll(modules);
        view.values().stream()
                .filter(o -> o.version().isEmpty())
                .forEach(o -> now.putAll(PlanBasis.stopped(List.of(o.node()))));
        return taken(plan)
                .or(() -> missedHazard(plan))
                .or(() -> plan.basis().entrySet().stream()
                        .filter(e -> !e.getValue().equals(now.get(e.getKey())))
                        .map(e -> e.getKey() + " changed since planning")
                        .findFirst());
    }

    /** A hazard that was not known when a soft upgrade was planned, or a rollback of one that keeps the data. */
    private Optional<String> missedHazard(Plan plan) {
        MissedHazards missed = new MissedHazards(config.recipes().find(plan.product()));
        Plan upgrade = plan.rollbackOf()
                .flatMap(state.get()::rollout)
                .map(RolloutState::plan)
                .orElse(plan);
        return upgrade.hops().stream()
                .filter(hop -> plan.rollbackOf().isEmpty()
                        || plan.hops().stream()
                                .anyMatch(back -> back.to().equals(hop.from())
                                        && back.rollbackOf()
                                                .filter(source -> !source.restores())
                                                .isPresent()))
                .flatMap(hop -> missed.of(upgrade, hop).stream())
                .findFirst();
    }

    /** The rollout it takes back is still the last thing that was done. */
    private Optional<String> taken(Plan plan) {
        if (plan.rollbackOf().isEmpty()) {
            return Optional.empty();
        }
        String rollout = plan.rollbackOf().get();
        Optional<RolloutSummary> past = state.get().rollout(rollout).map(r -> RolloutHistory.of(state.get(), r));
        return past.isEmpty()
                ? Optional.of("it rolls back rollout " + rollout + ", which is no longer in the history")
                : past.get()
                        .later()
                        .map(later -> "it rolls back rollout " + rollout + ", but rollout " + later + " has run since");
    }

    /** What is configured otherwise than when the plan was made: the nodes, and what watches them from outside. */
    Optional<String> configured(Plan plan) {
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(plan.cluster());
        if (cluster.isEmpty()) {
            return Optional.of("cluster " + plan.cluster() + " no longer exists");
        }
        List<String> absent = plan.safeguards().absent();
        if (!cluster.get().nodeNames().stream()
                .filter(n -> !absent.contains(n))
                .toList()
                .equals(plan.members().stream().map(Plan.Member::node).toList())) {
            return Optional.of("the cluster's nodes are now " + cluster.get().nodeNames());
        }
        for (String node : cluster.get().nodeNames()) {
            if (config.changes()
                    .replacedAt(node)
                    .filter(at -> !plan.createdAt().isAfter(at))
                    .isPresent()) {
                return Optional.of("the machine of node " + node + " was replaced");
            }
        }
        ClusterChecks checks = config.checks(plan.cluster());
        // Finalizing takes no node out of service, so it is planned without them.
        boolean alike = plan.operation() instanceof Operation.Finalize
                || (plan.oversight().probe().equals(checks.probePlan())
                        && plan.oversight().blockers().equals(checks.blockerPlans()));
        return cluster.get().nodes().stream()
                .filter(n -> !absent.contains(n.name())
                        && !n.zone().equals(plan.member(n.name()).zone()))
                .map(n -> "node " + n.name() + " is " + (n.zone().isEmpty() ? "in no zone" : "in zone " + n.zone())
                        + " now")
                .findFirst()
                .or(() -> alike
                        ? Optional.empty()
                        : Optional.of("the outside probe or the blockers of cluster " + plan.cluster()
                                + " changed since planning"))
                .or(() -> !plan.operation().gatedByMetrics()
                                || plan.oversight().metrics().equals(checks.metricPolicy())
                        ? Optional.empty()
                        : Optional.of("the metric gates of cluster " + plan.cluster() + " changed since planning"));
    }

    /** A node that is not what the plan was made for; one that was not seen is one, too. */
    Optional<String> nodes(Plan plan, Map<String, NodeObservation> view) {
        return plan.members().stream()
                .flatMap(m -> {
                    NodeObservation o = view.get(m.node());
                    return o == null
                            ? Stream.of("the agent of node " + m.node() + " does not respond")
                            : node(plan, m, o).stream();
                })
                .findFirst()
                .or(() -> plan.safeguards().absent().stream()
                        .filter(n -> Optional.ofNullable(view.get(n))
                                .flatMap(NodeObservation::version)
                                .isPresent())
                        .map(n -> "excluded node " + n + " was down and is running again")
                        .findFirst())
                .or(() -> new ClusterSurvey(
                                plan.members().stream().map(Plan.Member::node).toList(), view)
                        .changeSince(plan));
    }

    private static Optional<String> node(Plan plan, Plan.Member m, NodeObservation o) {
        boolean stopped = plan.basis().containsKey(PlanBasis.stopped(m.node()));
        boolean same = stopped
                ? o.artifactSha256().equals(m.artifactSha256())
                : o.version().equals(Optional.of(m.version()));
        if (!same) {
            return Optional.of("node " + m.node() + (stopped ? " had " : " ran ") + m.version() + " and now "
                    + o.version().map(v -> "runs " + v).orElse("does not report its version"));
        }
        return o.member().equals(m.member())
                ? Optional.empty()
                : Optional.of("node " + m.node() + " was member " + m.member() + " and is now " + o.member());
    }

    /** A release that hops of the plan lead to, and that is not in the catalogue as it was. */
    Optional<String> releases(Plan plan, List<PlannedHop> hops) {
        return plan.operation().keepsReleaseAndData()
                ? Optional.empty()
                : hops.stream()
                        .filter(h -> !h.usesLocalRelease())
                        .filter(h -> state.get()
                                .release(plan.product(), h.to())
                                .map(Release::artifact)
                                .filter(h.artifact()::equals)
                                .isEmpty())
                        .map(h -> "release " + h.to() + " of " + plan.product() + " was removed or changed")
                        .findFirst();
    }
}

package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.plan.AvailabilityPlanner;
import dev.rota.coordinator.plan.ClusterSurvey;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlannedMounts;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects changes to a plan's inputs since it was created. */
final class PlanStaleness {

    private final StateReader state;
    private final ClusterConfig config;

    PlanStaleness(StateReader state, ClusterConfig config) {
        this.state = state;
        this.config = config;
    }

    /** What has changed in the catalogue, the notes or the assumptions. A recovery depends only on the releases that it installs. */
    Optional<String> basis(Plan plan) {
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(plan.cluster());
        if (cluster.isEmpty()) {
            return Optional.of("cluster " + plan.cluster() + " no longer exists");
        }
        if (plan.operation().recovers() && !RehearsalRules.upgrades(plan)) {
            return missedHazard(plan);
        }
        SortedMap<String, String> now = PlanBasis.of(
                cluster.get(),
                state.get().releasesOf(plan.product()),
                PlanBasis.notes(state.get().notes(plan.product())),
                plan.from(),
                plan.to());
        return missedHazard(plan)
                .or(() -> changed(plan, now).map(change -> withdrawal(plan).orElse(change)));
    }

    private static Optional<String> changed(Plan plan, Map<String, String> now) {
        return plan.basis().entrySet().stream()
                .filter(e -> now.containsKey(e.getKey()) && !e.getValue().equals(now.get(e.getKey())))
                .map(e -> e.getKey() + " changed since planning")
                .findFirst();
    }

    /** A release on the plan's version path that was withdrawn after planning, with the reason. */
    private Optional<String> withdrawal(Plan plan) {
        return state.get().releasesOf(plan.product()).stream()
                .filter(r -> r.version().compareTo(plan.from()) * r.version().compareTo(plan.to()) <= 0)
                .flatMap(r -> r
                        .withdrawn()
                        .filter(w -> !w.at().isBefore(plan.createdAt()))
                        .map(w -> r.product() + " " + r.version() + " was withdrawn by " + w.by() + ": " + w.reason())
                        .stream())
                .findFirst();
    }

    /** A hazard that was not known when a soft upgrade was planned, or a rollback of one that keeps the data. */
    private Optional<String> missedHazard(Plan plan) {
        MissedHazards missed = new MissedHazards(config.recipes().find(plan.product()), state.get());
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
                .flatMap(hop -> missed
                        .of(upgrade, hop)
                        .or(() -> missed.unmixable(plan, hop))
                        .or(() ->
                                plan.rollbackOf().flatMap(state.get()::rollout).flatMap(r -> outgrown(r, hop, missed)))
                        .stream())
                .findFirst()
                .or(() -> missed.refutation(plan));
    }

    /** Why the rollback of a hop can no longer keep the data, judging by what has become known since the upgrade. */
    private Optional<String> outgrown(RolloutState upgrade, PlannedHop hop, MissedHazards missed) {
        Predicate<MissedHazards> keepsData = known -> {
            RolloutSummary past = RolloutHistory.of(state.get(), upgrade, known);
            return past.hops().stream()
                    .filter(done -> done.hop().firstBatch() == hop.firstBatch())
                    .allMatch(done -> past.verdict(done, RollbackFeasibility.Scope.CHANGED_NODES)
                                    .reversibility()
                            == Reversibility.REVERSIBLE);
        };
        return keepsData.test(missed) || !keepsData.test(MissedHazards.NONE)
                ? Optional.empty()
                : missed.finding(upgrade, hop).or(() -> Optional.of(MissedHazards.correction(hop)));
    }

    /** Why the rollout that the plan rolls back is gone, or has been followed by another since planning. Only for a plan that is not applied. */
    Optional<String> history(Plan plan) {
        Optional<String> continued = changed(plan, progress(state.get(), plan.cluster()));
        if (plan.rollbackOf().isEmpty() || continued.isPresent()) {
            return continued;
        }
        String rollout = plan.rollbackOf().get();
        Optional<RolloutSummary> past = state.get().rollout(rollout).map(r -> RolloutHistory.of(state.get(), r));
        return past.isEmpty()
                ? Optional.of("it rolls back rollout " + rollout + ", which is no longer in the history")
                : past.get()
                        .later()
                        .filter(later -> state.get()
                                .rollout(later)
                                .filter(r -> r.startedAt().isBefore(plan.createdAt()))
                                .isEmpty())
                        .map(later -> "it rolls back rollout " + rollout + ", but rollout " + later + " has run since");
    }

    /** Describes a change of the configuration since planning: of the nodes or of the external checks. */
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
                || (plan.monitoringPolicy().probe().equals(checks.probePlan())
                        && plan.monitoringPolicy().blockers().equals(checks.blockerPlans()));
        return cluster.get().nodes().stream()
                .filter(n -> !absent.contains(n.name())
                        && !n.zone().equals(plan.member(n.name()).zone()))
                .map(n -> "node " + n.name() + " is " + (n.zone().isEmpty() ? "in no zone" : "in zone " + n.zone())
                        + " now")
                .findFirst()
                .or(() -> cluster.get().nodes().stream()
                        .filter(n -> !n.role().isEmpty()
                                && plan.safeguards().groups().stream()
                                        .anyMatch(g -> g.has(n.name())
                                                && !g.id().role().equals(n.role())))
                        .map(n -> "node " + n.name() + " has role " + n.role() + " now")
                        .findFirst())
                .or(() -> alike
                        ? Optional.empty()
                        : Optional.of("the outside probe or the blockers of cluster " + plan.cluster()
                                + " changed since planning"))
                .or(() -> !plan.operation().gatedByMetrics()
                                || plan.monitoringPolicy().metrics().equals(checks.metricPolicy())
                        ? Optional.empty()
                        : Optional.of("the metric gates of cluster " + plan.cluster() + " changed since planning"));
    }

    /** Describes a change since planning on the hosts that the plan's nodes share. */
    Optional<String> neighbours(Plan plan, boolean applied, Map<String, List<String>> beside, AgentRegistry agents) {
        // An applied plan has taken over its own cluster's leftovers, so any that are listed now come from a
        // neighbour's patch.
        Stream<String> leftovers = plan.clusters().stream()
                .filter(cluster -> applied || !cluster.equals(plan.cluster()))
                .flatMap(cluster -> state.get().clusterFacts().leftOver(cluster).stream()
                        .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                        .map(c -> c.sentence() + " ('rota doctor " + cluster + "')"));
        Stream<String> moved = plan.batches().stream()
                .filter(batch -> plan.patch().isPresent() && batch.has(Phase.INSTALL))
                .flatMap(batch -> batch.lanes().stream())
                .map(Plan.Lane::node)
                .filter(node -> !plan.neighboursOf(node).stream()
                        .map(Neighbour::node)
                        .toList()
                        .equals(beside.getOrDefault(node, List.of())))
                .map(node -> "other nodes share the host of " + node + " now");
        Stream<String> changed = plan.safeguards().neighbours().stream()
                .filter(n -> agents.node(n.node())
                                .observation()
                                .flatMap(NodeObservation::version)
                                .filter(v -> !v.equals(n.version()))
                                .isPresent()
                        || config.inventory()
                                .cluster(n.cluster())
                                .filter(c -> c.nodeNames().containsAll(n.group().nodes()))
                                .isEmpty())
                .map(n -> "the release or the nodes of cluster " + n.cluster() + " have changed");
        return Stream.of(leftovers, moved, changed).flatMap(Function.identity()).findFirst();
    }

    /** Describes an observed node that differs from the plan. Only the members in {@code awaited} are compared. */
    Optional<String> nodes(Plan plan, List<String> awaited, Map<String, NodeObservation> view, boolean applied) {
        Map<String, String> statuses = PlanBasis.statuses(plan, view);
        return awaited.stream()
                .flatMap(
                        n -> Optional.ofNullable(view.get(n))
                                .flatMap(o -> node(plan, plan.member(n), o, statuses, applied))
                                .stream())
                .findFirst()
                .or(() -> plan.safeguards().absent().stream()
                        .filter(n -> Optional.ofNullable(view.get(n))
                                .flatMap(NodeObservation::version)
                                .isPresent())
                        .map(n -> "excluded node " + n + " did not report a version and is running now")
                        .findFirst())
                .or(() -> config.recipes()
                        .find(plan.product())
                        .flatMap(recipe -> AvailabilityPlanner.absentMayServe(plan, recipe, view)))
                .or(() -> Optional.of(DroppedFixes.since(plan, view))
                        .filter(fixes -> !fixes.isEmpty())
                        .map(fixes -> "it would drop hot fixes that it does not name: " + fixes.text()));
    }

    /** Describes a difference between the plan and a survey, which also has the nodes' facts and modules and names the master. */
    Optional<String> surveyed(Plan plan, List<String> awaited, PlanSurvey survey, boolean applied) {
        Map<String, String> modules = new TreeMap<>(survey.modules());
        modules.keySet()
                .retainAll(awaited.stream().map(n -> "the modules of " + n).collect(Collectors.toSet()));
        return nodes(plan, awaited, survey.report().nodes(), applied)
                .or(() -> changed(plan, modules))
                .or(() -> plan.reconfiguration().stream()
                        .flatMap(r -> survey.report().nodes().values().stream()
                                .filter(o -> awaited.contains(o.node()))
                                .flatMap(o -> r.editedAgain(o).stream()))
                        .findFirst())
                .or(() -> deletedBackup(plan, survey.report().nodes()))
                .or(() -> changed(plan, new PlannedMounts(plan, survey.report().nodes()).basis()))
                .or(() -> DataInventory.uncoveredSince(plan, survey.report().nodes())
                        .map(place -> "a backup no longer covers all data: " + place.described()))
                .or(() -> new ClusterSurvey(awaited, survey.report().nodes()).changeSince(plan));
    }

    private Optional<String> deletedBackup(Plan plan, Map<String, NodeObservation> view) {
        for (RollbackSource source :
                plan.hops().stream().flatMap(hop -> hop.rollbackOf().stream()).toList()) {
            ClusterData data = DataRecords.of(state.get(), plan.cluster());
            for (Map.Entry<String, RollbackSource.Backup> e : source.restored().entrySet()) {
                String hop = data.backupHop(source, e.getKey());
                if (Optional.ofNullable(view.get(e.getKey()))
                        .flatMap(NodeObservation::survey)
                        .filter(survey -> survey.lacksBackup(hop, e.getValue().sha256()))
                        .isPresent()) {
                    return Optional.of("backup " + hop + " is no longer on " + e.getKey());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> node(
            Plan plan, Plan.Member m, NodeObservation o, Map<String, String> statuses, boolean applied) {
        String key = PlanBasis.stopped(m.node());
        String planned = plan.basis().get(key);
        if (planned != null && !planned.equals(statuses.get(key))) {
            return Optional.of(key + " changed since planning");
        }
        // A node that stops after apply is left to the gates: a soft rollout holds, and a recovery expects it.
        boolean gated = plan.operation().recovers() || plan.mode() == Mode.SOFT;
        boolean stopped = planned != null || (applied && gated && o.version().isEmpty());
        boolean same = stopped
                ? o.artifactSha256().equals(m.artifactSha256())
                : o.version().equals(Optional.of(m.version()));
        if (!same) {
            return Optional.of("node " + m.node() + (stopped ? " had " : " ran ") + m.version() + " and now "
                    + o.version().map(v -> "runs " + v).orElse("does not report its version"));
        }
        if (plan.safeguards().groups().stream()
                .anyMatch(g -> g.has(m.node()) && !o.group().mayBe(g.id()))) {
            return Optional.of("node " + m.node() + " is now in " + o.group().label());
        }
        return o.member().equals(m.member())
                ? Optional.empty()
                : Optional.of("node " + m.node() + " was member " + m.member() + " and is now " + o.member());
    }

    /** Describes a target release of a hop whose catalogue entry has changed or is missing. */
    Optional<String> releases(Plan plan) {
        return plan.operation().keepsReleaseAndData()
                ? Optional.empty()
                : plan.hops().stream()
                        .filter(h -> !h.usesLocalRelease())
                        .filter(h -> state.get()
                                .release(plan.product(), h.to())
                                .map(Release::artifact)
                                .filter(h.artifact()::equals)
                                .isEmpty())
                        .map(h -> "release " + h.to() + " of " + plan.product() + " was removed or changed")
                        .findFirst();
    }

    /** The basis of a plan that was made before the cluster's last rollout ended. */
    static Map<String, String> progress(CoordinatorState s, String cluster) {
        return Map.of(
                "the progress of the last rollout",
                s.last(cluster)
                        .map(r -> r.id() + "/"
                                + r.history().stream()
                                        .filter(step -> !step.undo())
                                        .count())
                        .orElse(""));
    }
}

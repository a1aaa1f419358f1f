package dev.rota.coordinator.service.recovery;

import com.google.common.collect.Lists;
import dev.rota.contract.Activation;
import dev.rota.contract.Configuration;
import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.history.LastUpgrade;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Projection;
import dev.rota.coordinator.plan.data.DataAdvice;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.doctor.Doctor;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the adviser knows about a cluster.
 *
 * @param idle the state after an abort of the active rollout, with the corrections that the survey would bring
 * @param findings what the doctor would then report
 */
record Situation(
        Inventory.Cluster cluster,
        Recipe recipe,
        ClusterObserver.Report survey,
        Optional<RolloutState> active,
        CoordinatorState idle,
        List<Doctor.Finding> findings,
        Instant now) {
    String name() {
        return cluster.name();
    }

    Stream<String> nodes() {
        return cluster.nodeNames().stream();
    }

    /** The cluster's rollouts, oldest first. */
    List<RolloutState> rollouts() {
        return idle.inOrder().stream()
                .filter(r -> r.plan().cluster().equals(name()))
                .toList();
    }

    /** The rollouts since the last success, newest first. A repair may have mended only a part, so its success does not count. */
    List<RolloutState> unsuccessful() {
        return Lists.reverse(rollouts()).stream()
                .takeWhile(r -> !(r.status() instanceof RolloutStatus.Succeeded)
                        || r.plan().operation().onlyCompensates())
                .toList();
    }

    Optional<LastUpgrade> upgrade() {
        return LastUpgrade.of(rollouts());
    }

    MissedHazards hazards() {
        return new MissedHazards(Optional.of(recipe), idle);
    }

    DataAdvice data() {
        return new DataAdvice(name(), cluster.nodeNames(), recipe, DataRecords.of(idle, name()));
    }

    /** Whether some data is unknown, half changed, or does not fit its node's release. */
    boolean dataInDoubt() {
        return data().current(survey.nodes()).or(data()::halfMigrated).isPresent();
    }

    List<Compensation> leftovers() {
        return idle.clusterFacts().leftOver(name());
    }

    Optional<NodeObservation> seen(String node) {
        return Optional.ofNullable(survey.nodes().get(node));
    }

    boolean healthy(String node) {
        return seen(node).filter(NodeObservation::healthy).isPresent();
    }

    /** Whether the node is healthy, and no rollout has left it out of service. */
    boolean inService(String node) {
        return healthy(node)
                && leftovers().stream()
                        .noneMatch(c -> c.node().equals(node) && Compensation.TAKES_OUT.contains(c.phase()));
    }

    /** Whether the node is in service and fails no smoke test. */
    boolean works(String node) {
        return inService(node) && passesSmokeTests(node);
    }

    private boolean passesSmokeTests(String node) {
        return seen(node).flatMap(NodeObservation::smoke).stream()
                .flatMap(smoke -> smoke.failures().keySet().stream())
                .allMatch(SmokeReport::inconclusive);
    }

    /** Empty if the files that the node reports as changed become its last good ones when the active rollout ends. */
    Optional<ObservedConfiguration> configuration(String node) {
        return seen(node)
                .flatMap(NodeObservation::configuration)
                .filter(c -> !c.problems().isEmpty()
                        || active.filter(r -> ConfigurationHistory.verifiedRollout(idle, node)
                                        .equals(Optional.of(r.id())))
                                .filter(r -> r.plan()
                                        .reconfiguration()
                                        .filter(change -> !change.lastGood())
                                        .flatMap(change -> seen(node).flatMap(change::editedAgain))
                                        .isEmpty())
                                .isEmpty());
    }

    /** Whether the product fails, and may have read an edit. What a new release writes to its own files is none. */
    boolean failsWithEdit(String node) {
        boolean rewritten =
                recipe.configuration().filter(Configuration::rewritesAnyLine).isPresent()
                        && unsuccessful().stream()
                                .anyMatch(r -> !r.plan().operation().keepsReleaseAndData());
        return !rewritten
                && !(healthy(node) && passesSmokeTests(node))
                && configuration(node)
                        .filter(c -> !c.changes().isEmpty()
                                && (c.loaded() || c.activation().equals(Optional.of(Activation.RELOAD))))
                        .isPresent();
    }

    /** Whether an edit is invalid, or has failed a rollout. */
    boolean hasBadEdit(String node) {
        return findings.stream()
                .anyMatch(f -> RefusalCode.CONFIGURATION_INVALID.matches(f.code())
                        && f.node().equals(node));
    }

    boolean canUndoEdit(String node) {
        return configuration(node).filter(ObservedConfiguration::restorable).isPresent();
    }

    /** Whether the service is known to be down, so that a full stop costs nothing more. */
    boolean down() {
        return nodes().allMatch(node -> seen(node).isPresent() && !inService(node));
    }

    /** The release that the node runs, has on its disk, or was last known to have. */
    Optional<Version> release(String node) {
        return seen(node)
                .flatMap(o -> o.version().or(() -> o.survey().flatMap(Survey::installed)))
                .or(() -> Optional.ofNullable(data().data().installed().get(node)));
    }

    /** The nodes' releases, newest first. */
    List<Version> releases() {
        return nodes().flatMap(node -> release(node).stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** The only node, if it has left the cluster. */
    Optional<String> lastNodeLeft() {
        return nodes().filter(node -> cluster.nodes().size() == 1 && outside(node))
                .findFirst();
    }

    boolean outside(String node) {
        return leftovers().stream()
                .anyMatch(c -> c.phase() == Phase.LEAVE && c.node().equals(node));
    }

    boolean has(Enum<?> code) {
        return findings.stream().anyMatch(f -> f.code().equals(code.name()));
    }

    /** The situation once a rollout is rolled back, and these nodes serve that release again. */
    Situation after(String rollout, Set<String> returned, Version release) {
        SortedMap<String, NodeObservation> view = new TreeMap<>(survey.nodes());
        List<String> members =
                view.values().stream().map(NodeObservation::member).toList();
        boolean rejoins = returned.stream().anyMatch(node -> !inService(node));
        view.replaceAll((node, o) -> rejoins && !recipe.grouped() ? o.withMembers(Optional.of(members)) : o);
        view.replaceAll((node, o) ->
                returned.contains(node) ? o.withVersion(Optional.of(release)).withHealthy(true) : o);
        return new Situation(
                cluster,
                recipe,
                new ClusterObserver.Report(view, Optional.empty()),
                Optional.empty(),
                Projection.undone(idle, rollout),
                List.of(),
                now);
    }
}

package dev.rota.coordinator.runtime.advice.model;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Configuration;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.history.LastChange;
import dev.rota.coordinator.history.LastUpgrade;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Projection;
import dev.rota.coordinator.plan.data.DataAdvice;
import dev.rota.coordinator.rollout.cluster.CopyAbort;
import dev.rota.coordinator.rollout.engine.EarlyAbort;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.doctor.Assessment;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.request.OriginalRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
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
 * @param why what the active rollout waits for
 * @param idle the state after an abort of the active rollout, with the corrections that the survey would bring
 * @param findings the trouble that there would then be
 * @param assessment what needs an operator now
 */
public record Situation(
        Inventory.Cluster cluster,
        Recipe recipe,
        ClusterObserver.Report survey,
        Optional<RolloutState> active,
        Optional<WaitExplanation> why,
        CoordinatorState idle,
        List<Finding> findings,
        Assessment assessment,
        Instant now) {
    public String name() {
        return cluster.name();
    }

    public Stream<String> nodes() {
        return cluster.nodeNames().stream();
    }

    /** The cluster's rollouts, oldest first. */
    public List<RolloutState> rollouts() {
        return idle.rolloutsOf(name()).toList();
    }

    /** The rollouts since the last success, newest first. A repair may have mended only a part, so its success does not count. */
    public List<RolloutState> unsuccessful() {
        return Lists.reverse(rollouts()).stream()
                .takeWhile(r -> !(r.status() instanceof RolloutStatus.Succeeded)
                        || r.plan().operation().onlyCompensates())
                .toList();
    }

    /** The active rollout, if it is changing nodes. Their observations then show work in progress, not problems. */
    public Optional<RolloutState> moving() {
        return active.filter(r -> r.status().waitsSince().isEmpty() && !onlyCopies(r));
    }

    /** Whether the active rollout has only the copies of its backups left. They can take a day, so a remedy aborts them. */
    public boolean onlyCopies() {
        return active.filter(Situation::onlyCopies).isPresent();
    }

    private static boolean onlyCopies(RolloutState r) {
        boolean aborting = r.status() instanceof RolloutStatus.Stopping stopping && stopping.abort();
        return !aborting && CopyAbort.copies(r);
    }

    public boolean standsStill() {
        return moving().isEmpty();
    }

    /** Whether an abort would itself bring the nodes back. No plan can be checked for the time after it, because they are still out. */
    public boolean abortReturnsService() {
        return active.filter(EarlyAbort::returnsService).isPresent();
    }

    /** What production has shown against running the previous release on the data of the last upgrade. */
    public Optional<HopFailure> doubtAboutData() {
        return upgrade().flatMap(upgrade -> hazards().doubt(upgrade.rollout()));
    }

    public boolean mixedReleases() {
        return releases().size() > 1;
    }

    /** The nodes that are seen to be out of service. */
    public List<String> nodesDown() {
        return nodes().filter(node -> !inService(node) && seen(node).isPresent())
                .toList();
    }

    /** The nodes that are in service, and fail their users. */
    public List<String> failingSmokeTests() {
        return nodes().filter(node -> inService(node) && !works(node)).toList();
    }

    /** The node that is held at its join, if all the nodes that it could join have begun to fail their users. They may have lost their data. */
    public Optional<String> heldBeforeFailingPeers() {
        if (active.isEmpty()
                || !(active.get().status() instanceof RolloutStatus.Held hold)
                || hold.phase() != Phase.JOIN) {
            return Optional.empty();
        }
        return Optional.of(hold.node())
                .filter(node -> SmokeEvaluation.ofPeers(active.get(), node, survey.nodes())
                        .failed());
    }

    public boolean allInService() {
        return nodes().allMatch(this::inService);
    }

    /** A node whose agent does not answer, although the rollout still needs it. */
    public Optional<String> silentNodeOf(RolloutState r) {
        if (r.status().ended()) {
            return Optional.empty();
        }
        return nodes().filter(node -> seen(node).isEmpty() && r.nodes().containsKey(node) && !r.passedOver(node))
                .findFirst();
    }

    public Optional<LastUpgrade> upgrade() {
        return LastUpgrade.of(rollouts());
    }

    public MissedHazards hazards() {
        return new MissedHazards(Optional.of(recipe), idle);
    }

    public DataAdvice data() {
        return new DataAdvice(name(), cluster.nodeNames(), recipe, DataRecords.of(idle, name()));
    }

    /** Whether some data is unknown, half changed, or does not fit its node's release. */
    public boolean dataInDoubt() {
        return data().current(survey.nodes()).or(data()::halfMigrated).isPresent();
    }

    public List<Compensation> leftovers() {
        return idle.clusterFacts().leftOver(name());
    }

    public Optional<NodeObservation> seen(String node) {
        return Optional.ofNullable(survey.nodes().get(node));
    }

    public boolean healthy(String node) {
        return seen(node).filter(NodeObservation::healthy).isPresent();
    }

    /** Whether the node is healthy, and no rollout has left it out of service. */
    public boolean inService(String node) {
        return healthy(node)
                && leftovers().stream()
                        .noneMatch(c -> c.node().equals(node) && Compensation.TAKES_OUT.contains(c.phase()));
    }

    /** Whether the node is in service and fails no smoke test. */
    public boolean works(String node) {
        return inService(node) && passesSmokeTests(node);
    }

    public boolean passesSmokeTests(String node) {
        return seen(node).flatMap(NodeObservation::smoke).stream()
                .flatMap(smoke -> smoke.failures().keySet().stream())
                .allMatch(SmokeReport::inconclusive);
    }

    /** The node's report on its files. Empty if they are valid, and the active rollout has already activated and verified them. */
    public Optional<ObservedConfiguration> configuration(String node) {
        return seen(node)
                .flatMap(NodeObservation::configuration)
                .filter(files -> !files.problems().isEmpty() || !verifiedByActiveRollout(node));
    }

    /** Such files are still reported as changed, and become the last good ones when the rollout ends. */
    private boolean verifiedByActiveRollout(String node) {
        if (active.isEmpty()
                || !ConfigurationHistory.verifiedRollout(idle, node)
                        .equals(Optional.of(active.get().id()))) {
            return false;
        }
        boolean editedAgain = active.get()
                .plan()
                .reconfiguration()
                .filter(change -> !change.lastGood())
                .flatMap(change -> seen(node).flatMap(change::editedAgain))
                .isPresent();
        return !editedAgain;
    }

    /** Whether the product fails, and may have read an edit of its configuration. */
    public boolean failsWithEdit(String node) {
        boolean fails = !healthy(node) || !passesSmokeTests(node);
        return fails
                && !releaseMayHaveRewrittenFiles()
                && configuration(node).filter(Situation::mayHaveBeenRead).isPresent();
    }

    /** Some products save their own files when a new release starts. That looks like an edit, but is not one. */
    private boolean releaseMayHaveRewrittenFiles() {
        return recipe.configuration().filter(Configuration::rewritesAnyLine).isPresent()
                && unsuccessful().stream().anyMatch(r -> !r.plan().operation().keepsReleaseAndData());
    }

    /** A reload without Rota leaves no trace, so an edit that a reload would activate may be active already. */
    private static boolean mayHaveBeenRead(ObservedConfiguration files) {
        boolean reloadable = files.activation().equals(Optional.of(Activation.RELOAD));
        return !files.changes().isEmpty() && (files.loaded() || reloadable);
    }

    /** Whether an edit is invalid, or has failed a rollout. */
    public boolean hasBadEdit(String node) {
        return findings.stream()
                .anyMatch(f -> RefusalCode.CONFIGURATION_INVALID.matches(f.code())
                        && f.node().equals(node));
    }

    public boolean canUndoEdit(String node) {
        return configuration(node).filter(ObservedConfiguration::restorable).isPresent();
    }

    /** Whether every agent answers, and no node is in service. */
    public boolean noneInService() {
        return nodes().allMatch(node -> seen(node).isPresent() && !inService(node));
    }

    /** The release that the node runs, has on its disk, or was last known to have. */
    public Optional<Version> release(String node) {
        return seen(node)
                .flatMap(o -> o.version().or(() -> o.survey().flatMap(Survey::installed)))
                .or(() -> Optional.ofNullable(data().data().installed().get(node)));
    }

    /** The nodes' releases, newest first. */
    public List<Version> releases() {
        return nodes().flatMap(node -> release(node).stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** The only node, if it has left the cluster. */
    public Optional<String> lastNodeLeft() {
        return nodes().filter(node -> cluster.nodes().size() == 1 && outside(node))
                .findFirst();
    }

    public boolean outside(String node) {
        return leftovers().stream()
                .anyMatch(c -> c.phase() == Phase.LEAVE && c.node().equals(node));
    }

    /** Whether the node has left the cluster, or is a new machine that no rollout has worked on. */
    public boolean lacksClusterData(String node) {
        Optional<Instant> replaced = idle.registry().inventory().replacedAt(node);
        boolean isNew = replaced.isPresent()
                && rollouts().stream()
                        .noneMatch(r -> r.startedAt().isAfter(replaced.get())
                                && r.facts().verified().contains(node));
        return isNew || outside(node);
    }

    /** A request for this cluster with the gate times of the operator's last rollout, because they know how long the product takes. */
    public CreatePlanRequest.Builder withLastGates() {
        return Lists.reverse(rollouts()).stream()
                .map(RolloutState::plan)
                .filter(plan -> !plan.operation().onlyCompensates())
                .findFirst()
                .map(OriginalRequest::gates)
                .orElseGet(CreatePlanRequest::newBuilder)
                .setCluster(name());
    }

    /** The reload or reconfiguration that is the cluster's last change, unless an upgrade is still unfinished. */
    public Optional<LastChange> lastChange() {
        if (mixedReleases() || dataInDoubt()) {
            return Optional.empty();
        }
        // A rollout that has not begun is the last change only until another one passes it.
        Optional<RolloutState> pending = active.filter(r -> r.untouched()
                && !r.plan().operation().recovers()
                && (LastChange.staysWithinRelease(r.plan())
                        || !r.plan().operation().keepsReleaseAndData()));
        Optional<LastChange> last = LastChange.of(rollouts().stream()
                .filter(r -> !ClusterQueue.waitsToBegin(r)
                        && pending.filter(p -> p.id().equals(r.id())).isEmpty())
                .toList());
        boolean passed = last.filter(change -> pending.filter(
                                p -> p.overtakenBy(change.rollout().id()))
                        .isPresent())
                .isPresent();
        return pending.isEmpty() || passed
                ? last
                : pending.filter(r -> LastChange.staysWithinRelease(r.plan())).map(r -> new LastChange(r, pending));
    }

    /** The active rollout, unless it only waits to begin. */
    public Optional<RolloutState> working() {
        return active.filter(r -> !ClusterQueue.waitsToBegin(r));
    }

    /** The situation for a plan that can run while a rollout waits to begin, so that its remedy aborts nothing. */
    public Situation besideWaiting() {
        return new Situation(cluster, recipe, survey, working(), why, idle, findings, assessment, now);
    }

    public boolean has(Enum<?> code) {
        return findings.stream().anyMatch(f -> f.is(code));
    }

    /** The situation once a rollout is rolled back, and these nodes serve that release again. */
    public Situation after(String rollout, Set<String> returned, Version release) {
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
                Optional.empty(),
                Projection.undone(idle, rollout),
                List.of(),
                assessment,
                now);
    }
}

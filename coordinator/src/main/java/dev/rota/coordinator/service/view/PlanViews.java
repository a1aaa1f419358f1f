package dev.rota.coordinator.service.view;

import com.google.common.collect.Maps;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.HostTurn;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.explain.RestoreForecast;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.notes.Citation;
import dev.rota.coordinator.plan.ComposeProject;
import dev.rota.coordinator.plan.PlannedImages;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.data.PlannedRoom;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.DataPlace;
import dev.rota.wire.operator.v1.DroppedFix;
import dev.rota.wire.operator.v1.Gate;
import dev.rota.wire.operator.v1.ImageChange;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.NodeScope;
import dev.rota.wire.operator.v1.PlannedModule;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds the responses that describe plans. */
public final class PlanViews {
    private PlanViews() {}

    /** The view of a stored plan, or of a dry run. */
    public static dev.rota.wire.operator.v1.Plan plan(Plan p, boolean dryRun) {
        PlannedHop deciding = p.deciding();
        var b = dev.rota.wire.operator.v1.Plan.newBuilder()
                .setId(p.id())
                .setCluster(p.cluster())
                .setProduct(p.product())
                .setFrom(p.from().text())
                .setTo(p.to().text())
                .setMode(p.mode().label())
                .setStrategy(strategy(deciding))
                .setMaxUnavailable(p.maxUnavailable())
                .setMinServing(p.minServing())
                .setCreatedAt(TimeCodec.timestamp(p.createdAt()))
                .setCreatedBy(p.createdBy())
                .setArtifactSha256(p.hops().get(p.hops().size() - 1).artifact().sha256())
                .setRecipeDigest(p.recipeDigest())
                .setDryRun(dryRun)
                .setEstimateMs(estimate(p, 0, p.batches().size()))
                .setFailure(failure(p.options().failure()))
                .setAgain(p.evidence().again())
                .putAllBasis(Maps.filterKeys(
                        p.basis(),
                        key -> !PlannedImages.isEntry(key)
                                && !ComposeProject.isDescription(key)
                                && !PlannedRoom.isEntry(key)
                                && !DataInventory.isEntry(key)
                                && !DroppedFixes.isEntry(key)))
                .addAllImages(PlannedImages.of(p).stream()
                        .map(c -> ImageChange.newBuilder()
                                .setNode(c.node())
                                .setService(c.service())
                                .setFrom(c.from())
                                .setTo(c.to())
                                .build())
                        .toList())
                .addAllDroppedFixes(DroppedFixes.of(p).fixes().stream()
                        .map(fix -> DroppedFix.newBuilder()
                                .setModule(fix.module())
                                .setNode(fix.node())
                                .build())
                        .toList())
                .setOperation(p.operation().label())
                .setDescription(RolloutDescriptions.title(p))
                .setRollbackOf(p.rollbackOf().orElse(""))
                .setReplacedData(RestoreForecast.of(p))
                .setRestores(RolloutDescriptions.restoredBackup(p))
                .setOversight(MonitoringViews.wire(p.monitoringPolicy()))
                .addAllPausesBefore(p.turns().pausesBefore())
                .setScope(scope(p))
                .putAllTurnCommands(turnCommands(p))
                .setQuorum(p.safeguards().quorum())
                .setOkToStop(p.safeguards().okToStop())
                .setFinalization(finalization(p))
                .setMaxUnavailableAsked(p.options().maxUnavailable().percentText())
                .setMinServingAsked(p.options().minServing().percentText())
                .setGate(Gate.newBuilder()
                        .setWaitMs((int) p.gate().initial().toMillis())
                        .setStableMs((int) p.gate().stable().toMillis())
                        .setRetryMs((int) p.gate().retry().toMillis())
                        .setEveryMs((int) p.gate().every().toMillis()));
        p.turns().order().forEach(place -> b.addOrder(place(place)));
        p.safeguards()
                .groups()
                .forEach(g -> b.addGroupsBuilder()
                        .setRole(g.id().role())
                        .setShard(g.id().shard())
                        .addAllNodes(g.nodes())
                        .setMaxUnavailable(g.checks().okToStop() ? 1 : g.maxUnavailable())
                        .setMinServing(g.minServing())
                        .setQuorum(g.keepsQuorum()));
        List<Neighbour> neighbours = p.safeguards().neighbours();
        Set<String> stopped = HostTurn.nodes(neighbours);
        neighbours.forEach(n -> b.addNeighboursBuilder()
                .setNode(n.node())
                .setCluster(n.cluster())
                .setBeside(n.beside())
                .setOutage(
                        p.mode() == Mode.SOFT
                                ? HostTurn.outage(n, neighbours)
                                : stopped.containsAll(n.group().nodes())));
        p.reconfiguration()
                .ifPresent(r -> r.nodes()
                        .forEach((node, c) -> b.setLastGood(r.lastGood())
                                .addConfigurationBuilder()
                                .setNode(node)
                                .setActivation(c.activation().label())
                                .putAllFiles(c.files())
                                .addAllPending(c.pending())));
        p.reload().ifPresent(r -> {
            r.artifact().ifPresent(a -> b.setModulesSha256(a.sha256()));
            r.changes().forEach((node, changes) -> changes.forEach(c -> b.addModules(module(node, c))));
        });
        p.patch().ifPresent(patch -> {
            b.setReboot(patch.reboot().label()).setSecurityOnly(patch.securityOnly());
            patch.packages().forEach((node, changes) -> changes.forEach(c -> b.addPackages(module(node, c))));
        });
        if (p.operation().spansAllClusters()) {
            p.turns()
                    .order()
                    .forEach(place -> b.addHostsBuilder()
                            .setNode(place.node())
                            .setCoordinator(p.member(place.node()).member())
                            .setVersion(p.member(place.node()).version().text())
                            .setBatch(place.batch()));
        }
        deciding.reasons().forEach(r -> b.addReasons(reason(r)));
        p.path().forEach(v -> b.addPath(v.text()));
        p.hops().forEach(hop -> b.addAllMigrations(hop.migrations()).addHops(hop(p, hop)));
        p.evidence().findings().forEach(c -> b.addFindings(citation(c)));
        p.evidence().manual().forEach(m -> b.addManual(manual(m, p)));
        b.putAllAssumed(p.evidence().assumed()).setOverride(p.evidence().override());
        b.putAllDetected(p.evidence().detected())
                .addAllWarnings(warnings(p))
                .addAllRejoins(p.rejoins() ? p.hops().get(0).detached() : List.of())
                .setRollbackObstacle(p.rollbackObstacle())
                .addAllUnrestored(DataInventory.unrestored(p))
                .addAllData(DataInventory.of(p).stream()
                        .map(place -> DataPlace.newBuilder()
                                .setState(place.state().label())
                                .setName(place.name())
                                .setDetail(place.detail())
                                .setAccepted(DataInventory.accepted(p).contains(place.name()))
                                .build())
                        .toList())
                .addAllRoom(PlannedRoom.sentences(p))
                .addAllReplacedMounts(ComposeProject.replacedMounts(p))
                .setFromInCatalogue(p.hops().get(0).rollbackPath().artifact().isPresent());
        p.evidence()
                .sql()
                .forEach(s -> b.addSqlBuilder()
                        .setBatch(s.batch())
                        .addAllStatements(s.statements())
                        .addAllCited(s.cited().stream().map(PlanViews::citation).toList()));
        List<Reversibility> back = RollbackFeasibility.afterEachBatch(p);
        for (int i = 0; i < p.batches().size(); i++) {
            MetricCheckpoint metrics = MetricCheckpoint.after(p, i);
            b.addBatches(batch(p.batches().get(i))
                    .addAllMetricGates(metrics.names())
                    .setObserveMs(metrics.observation().toMillis())
                    .setReversibility(back.get(i).label()));
        }
        return b.build();
    }

    static NodeScope scope(Plan p) {
        NodeSelection selection = p.options().selection();
        List<String> absent = p.safeguards().absent();
        Stream<String> unselected = p.members().stream().map(Plan.Member::node).filter(n -> !selection.includes(n));
        return NodeScope.newBuilder()
                .addAllNodes(selection.only())
                .addAllExclude(selection.excluded())
                .addAllLeftOut(
                        Stream.concat(unselected, absent.stream()).sorted().toList())
                .addAllAbsent(absent)
                .build();
    }

    /** The nodes that are left out or skipped, except those that already run the target of an upgrade. */
    static List<String> remaining(Plan p, Predicate<String> skipped) {
        boolean upgrade = p.operation().raisesVersion();
        Stream<String> members = p.members().stream()
                .filter(m -> !upgrade || !m.version().equals(p.to()))
                .map(Plan.Member::node)
                .filter(node -> skipped.test(node) || !p.options().selection().includes(node));
        return Stream.concat(members, p.safeguards().absent().stream()).sorted().toList();
    }

    private static String finalization(Plan p) {
        if (!p.safeguards().finalizes()) {
            return "";
        }
        int lastHop = p.hops().get(p.hops().size() - 1).firstBatch();
        if (p.batches().stream().skip(lastHop).anyMatch(b -> b.has(Phase.FINALIZE))) {
            return "planned";
        }
        if (!(p.operation() instanceof Operation.Upgrade) || p.hops().get(0).downgrade()) {
            return "";
        }
        return remaining(p, node -> false).isEmpty() ? "deferred" : "waiting";
    }

    private static PlannedModule.Builder module(String node, Reload.Change c) {
        return PlannedModule.newBuilder()
                .setNode(node)
                .setName(c.name())
                .setBefore(c.before())
                .setAfter(c.after());
    }

    private static dev.rota.wire.operator.v1.Place place(Turns.Place p) {
        return dev.rota.wire.operator.v1.Place.newBuilder()
                .setBatch(p.batch())
                .setNode(p.node())
                .setWhy(p.why().label())
                .setSentence(p.sentence())
                .build();
    }

    private static dev.rota.wire.operator.v1.Hop hop(Plan p, PlannedHop hop) {
        List<Plan.Batch> own = p.batchesOf(hop);
        var b = dev.rota.wire.operator.v1.Hop.newBuilder()
                .setFrom(hop.from().text())
                .setTo(hop.to().text())
                .setMode(hop.mode().label())
                .setStrategy(strategy(hop))
                .setArtifactSha256(hop.artifact().sha256())
                .addAllMigrations(hop.migrations())
                .setFirstBatch(hop.firstBatch())
                .setBatches(own.size())
                .setEstimateMs(estimate(p, hop.firstBatch(), p.endOf(hop)));
        hop.reasons().forEach(r -> b.addReasons(reason(r)));
        hop.undo().forEach(u -> b.addUndo(undo(u)));
        return b.build();
    }

    private static String strategy(PlannedHop hop) {
        return hop.mode() == Mode.FULL_STOP ? hop.strategy().label() : "";
    }

    private static dev.rota.wire.operator.v1.Undo undo(RollbackNote u) {
        var b = dev.rota.wire.operator.v1.Undo.newBuilder()
                .setPossible(u.possible())
                .setSentence(u.sentence());
        u.cited().ifPresent(c -> b.setCited(citation(c)));
        return b.build();
    }

    /** The estimate in milliseconds: the longest lane of each batch plus the observation after it; 0 if a duration is unknown. */
    private static long estimate(Plan p, int from, int to) {
        long sum = MetricCheckpoint.observation(p, from, to).toMillis();
        for (Plan.Batch batch : p.batches().subList(from, to)) {
            List<Optional<Duration>> lanes =
                    batch.lanes().stream().map(PlanViews::estimate).toList();
            if (lanes.stream().anyMatch(Optional::isEmpty)) {
                return 0;
            }
            sum += lanes.stream()
                    .mapToLong(l -> l.map(Duration::toMillis).orElse(0L))
                    .max()
                    .orElse(0);
        }
        return sum;
    }

    private static Optional<Duration> estimate(Plan.Lane lane) {
        return lane.steps().stream()
                .map(Plan.PlannedStep::estimate)
                .reduce(Optional.of(Duration.ZERO), (a, b) -> a.flatMap(x -> b.map(x::plus)));
    }

    static dev.rota.wire.operator.v1.Reason reason(Reason r) {
        var b = dev.rota.wire.operator.v1.Reason.newBuilder()
                .setCode(r.code().name())
                .setSentence(r.sentence())
                .setDecided(r.decided());
        r.cited().ifPresent(c -> b.setCited(citation(c)));
        return b.build();
    }

    static dev.rota.wire.operator.v1.Citation citation(Citation c) {
        return dev.rota.wire.operator.v1.Citation.newBuilder()
                .setKind(c.kind())
                .setFile(c.file())
                .setFirstLine(c.firstLine())
                .setLastLine(c.lastLine())
                .setQuote(c.quote())
                .build();
    }

    private static dev.rota.wire.operator.v1.ManualStep manual(ManualStep m, Plan p) {
        boolean after = m.beforeBatch() >= p.batches().size() || p.beginsHop(m.beforeBatch());
        PlannedHop hop = p.hopOf(after ? m.beforeBatch() - 1 : m.beforeBatch());
        var b = dev.rota.wire.operator.v1.ManualStep.newBuilder()
                .setId(m.id())
                .setWhen(
                        after || upgraded(p, hop, m)
                                ? "after"
                                : stopped(p, hop, m) ? "stopped" : beforeOrBetween(p, m.beforeBatch()))
                .setRelease(hop.to().text())
                .setTitle(m.title())
                .addAllLines(m.lines())
                .putAllOnly(m.only());
        m.cited().ifPresent(c -> b.setCited(citation(c)));
        return b.build();
    }

    /** Whether all nodes of the hop pass their health gates before the step. */
    private static boolean upgraded(Plan p, PlannedHop hop, ManualStep m) {
        return p.batches().subList(m.beforeBatch(), p.endOf(hop)).stream().noneMatch(b -> b.has(Phase.VERIFY));
    }

    /** Whether the hop is a full stop and a node is stopped before the step. */
    private static boolean stopped(Plan p, PlannedHop hop, ManualStep m) {
        return hop.mode() == Mode.FULL_STOP
                && p.batches().subList(hop.firstBatch(), m.beforeBatch()).stream()
                        .flatMap(Plan.Batch::steps)
                        .anyMatch(s -> s.phase() == Phase.STOP);
    }

    /** The rule that decided. */
    static dev.rota.wire.operator.v1.Reason deciding(Plan p) {
        return p.deciding().reasons().stream()
                .filter(Reason::decided)
                .findFirst()
                .map(PlanViews::reason)
                .orElseGet(dev.rota.wire.operator.v1.Reason::getDefaultInstance);
    }

    private static Batch.Builder batch(Plan.Batch batch) {
        Batch.Builder b = Batch.newBuilder().setTitle(batch.title()).setWatches(batch.watches());
        batch.lanes()
                .forEach(l -> b.addLanes(Lane.newBuilder()
                        .setNode(l.node())
                        .addAllPhases(
                                l.steps().stream().map(Plan.PlannedStep::title).toList())
                        .setEstimateMs(estimate(l).map(Duration::toMillis).orElse(0L))));
        return b;
    }

    private static dev.rota.wire.operator.v1.FailurePolicy failure(FailurePolicy p) {
        return dev.rota.wire.operator.v1.FailurePolicy.newBuilder()
                .setRetries(p.retries())
                .setBackoffMs((int) p.backoff().toMillis())
                .setThen(p.then().label())
                .build();
    }

    private static Map<String, String> turnCommands(Plan p) {
        Map<String, String> byPhase = new LinkedHashMap<>();
        p.options().commands().names().forEach((phase, name) -> byPhase.put(phase.label(), name));
        return byPhase;
    }

    /** In a reload, the question about logins follows the first turn. */
    private static String beforeOrBetween(Plan p, int beforeBatch) {
        boolean afterTurn = p.batches().subList(0, beforeBatch).stream().anyMatch(batch -> batch.has(Phase.VERIFY));
        return p.operation().kind() == OperationKind.RELOAD && afterTurn ? "after-first" : "before-start";
    }

    /** The adviser continues a partial rollback with further plans, so the warning about the other nodes is not part of the plan. */
    private static List<String> warnings(Plan p) {
        if (!(p.operation() instanceof Operation.Rollback rollback)) {
            return p.evidence().warnings();
        }
        Set<String> installing = p.nodesWith(Phase.INSTALL);
        List<String> staying = p.members().stream()
                .filter(member -> member.version().equals(p.from()) && !installing.contains(member.node()))
                .map(Plan.Member::node)
                .toList();
        String warning = "rollout " + rollback.rollout() + " did not install " + p.from() + " on "
                + NameLists.text(staying) + ", so that release stays there";
        return Stream.concat(
                        p.evidence().warnings().stream(), Stream.of(warning).filter(any -> !staying.isEmpty()))
                .distinct()
                .toList();
    }
}

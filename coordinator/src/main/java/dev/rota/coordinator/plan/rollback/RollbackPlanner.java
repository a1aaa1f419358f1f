package dev.rota.coordinator.plan.rollback;

import com.google.common.collect.Iterables;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.AvailabilityBounds;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.layout.TurnsBuilder;
import dev.rota.coordinator.plan.upgrade.ManualSteps;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Scope;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plans the rollback of a whole rollout, last hop first. Hops that each restore a backup are merged, because only the
 * oldest backup matters and intermediate writes would be lost. Returns a plan or an actionable refusal.
 */
public final class RollbackPlanner {

    private final PlanInputs in;
    private final PlanRequest request;
    private final RolloutSummary past;
    private final Optional<ShrunkCluster> shrunk;
    private final boolean interrupted;
    private final InstalledVersions standing;
    private final RollbackData data;
    private final RecoveryPlanBuilder planBuilder;
    private final AvailabilityBounds bounds;
    private final TurnsBuilder places = new TurnsBuilder();
    private final List<PlannedHop> planned = new ArrayList<>();
    private final List<Plan.Batch> batches = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<ManualStep> manual = new ArrayList<>();

    private RollbackPlanner(PlanInputs in, PlanRequest request, RolloutSummary past, DataLossPolicy loss) {
        this.in = in;
        this.request = request;
        this.past = past;
        this.data = new RollbackData(in, past.plan());
        Optional<PlannedHop> last =
                past.hops().stream().map(RolloutSummary.Done::hop).reduce((a, b) -> b);
        this.shrunk = last.filter(h ->
                        h.mode() == Mode.FULL_STOP || request.options().mode().equals(Optional.of(Mode.FULL_STOP)))
                .flatMap(h -> ShrunkCluster.of(in, past.departed()));
        this.interrupted =
                shrunk.isEmpty() && last.filter(this::leftMembersDown).isPresent();
        Map<String, Version> installed = new TreeMap<>(past.left());
        // A node whose installation failed may have either release, so it gets the old one like an upgraded node.
        past.hops().stream()
                .reduce((a, b) -> b)
                .ifPresent(done -> in.cluster().nodeNames().stream()
                        .filter(n -> shrunk.isPresent()
                                || interrupted
                                || done.changed().contains(n))
                        .forEach(n -> installed.putIfAbsent(n, done.hop().to())));
        this.standing = new InstalledVersions(in, installed);
        this.planBuilder = new RecoveryPlanBuilder(in, request, standing, loss);
        this.bounds = AvailabilityBounds.of(
                request.options(), in.cluster().nodes().size() + in.absent().size());
    }

    /**
     * Plans the rollback from the cluster's current release to the one before the rollout.
     *
     * @param loss if backups are restored and this accepts no loss, only a dry run shows the plan
     */
    public static PlanResult plan(PlanInputs in, PlanRequest request, RolloutSummary past, DataLossPolicy loss) {
        return new RollbackPlanner(withoutAbsent(in, past), request, past, loss).plan();
    }

    /** Nodes that the rollout left out need not be up for its rollback either. */
    private static PlanInputs withoutAbsent(PlanInputs in, RolloutSummary past) {
        PlanInputs present = in.without(new NodeSelection(List.of(), List.copyOf(past.bypassed())));
        return present.cluster().nodes().isEmpty() ? in : present;
    }

    /** Whether nodes that join each other were all stopped as members, and have not formed the cluster again. */
    private boolean leftMembersDown(PlannedHop hop) {
        return BatchLayout.joins(in.recipe())
                && hop.mode() == Mode.FULL_STOP
                && hop.strategy() == FullStop.STOP_ALL
                && past.departed().isEmpty()
                && in.observations().keySet().containsAll(in.cluster().nodeNames())
                && (!in.unanswering().isEmpty()
                        || (past.verdict().reversibility() == Reversibility.WITH_RESTORE
                                && !MembershipCheck.disagreements(in.cluster(), in.observations())
                                        .isEmpty()));
    }

    private PlanResult plan() {
        Optional<Refused> refused = inOrder()
                .or(this::noCanaries)
                .or(() -> shrunk.isPresent() || interrupted ? Optional.empty() : standing.notReady())
                .or(planBuilder::unwatched)
                .or(planBuilder::backupNeeded);
        if (refused.isPresent()) {
            return refused.get();
        }
        boolean begun = false;
        legs().stream()
                .skip(1)
                .filter(leg -> leg.way() == Reversibility.WITH_RESTORE)
                .forEach(leg -> planBuilder.readAhead(data.present(leg.done()).keySet()));
        for (Leg leg : legs()) {
            if (!begun) {
                refused = versionsOf(leg);
                boolean untouched = changed(leg.newest()).isEmpty()
                        && !leftStopped(leg.done())
                        && detached().isEmpty();
                if (refused.isEmpty() && untouched && leg.way() == Reversibility.REVERSIBLE) {
                    continue;
                }
            }
            refused = refused.or(() -> add(leg.done(), leg.way()));
            if (refused.isPresent()) {
                return refused.get();
            }
            begun = true;
        }
        return planned.isEmpty()
                ? new Refused(
                        RefusalCode.NOTHING_TO_TAKE_BACK,
                        "no node runs a release that rollout " + past.id() + " installed",
                        "there is nothing to roll back")
                : planBuilder
                        .refused(planned, "rolling back rollout " + past.id())
                        .<PlanResult>map(r -> r)
                        .orElseGet(() -> new Planned(planBuilder
                                .whole(new Operation.Rollback(past.id()), planned, batches, manual, places.turns())
                                .withWarnings(warnings)));
    }

    /** A node that was not started after an installation began may have parts of both releases, whichever version its files report. */
    private boolean leftStopped(RolloutSummary.Done done) {
        return done.hop().mode() == Mode.FULL_STOP
                && done.phases().contains(Phase.INSTALL)
                && !standing.stopped().isEmpty();
    }

    /** One hop to roll back, or several merged hops that use the oldest one's backup. {@code newest} is the last of them before merging. */
    private record Leg(RolloutSummary.Done done, Reversibility way, RolloutSummary.Done newest) {}

    private List<Leg> legs() {
        List<Leg> legs = new ArrayList<>();
        for (int i = past.hops().size() - 1; i >= 0; i--) {
            RolloutSummary.Done done = past.hops().get(i);
            Reversibility way = past.verdict(done, Scope.CHANGED_NODES).reversibility();
            Leg leg = new Leg(done, way, done);
            // The restore would discard what clients write while the later hops are rolled back.
            while (way == Reversibility.WITH_RESTORE && !legs.isEmpty() && hasChanged(legs.get(legs.size() - 1))) {
                Leg later = legs.remove(legs.size() - 1);
                leg = new Leg(joined(leg.done(), later.done()), way, later.newest());
            }
            legs.add(leg);
        }
        return legs;
    }

    private static boolean hasChanged(Leg leg) {
        return leg.way() == Reversibility.WITH_RESTORE || !leg.done().changed().isEmpty();
    }

    private static RolloutSummary.Done joined(RolloutSummary.Done first, RolloutSummary.Done last) {
        List<ManualStep> manualSteps = new ArrayList<>(last.manualSteps());
        manualSteps.addAll(first.manualSteps());
        return new RolloutSummary.Done(
                first.id(),
                first.hop().upTo(last.hop()),
                first.phases(),
                last.started(),
                first.backups(),
                manualSteps,
                first.changed(),
                first.drained(),
                first.converted());
    }

    private Optional<Refused> noCanaries() {
        return request.options().canaries().any()
                ? Optional.of(new Refused(RefusalCode.CANARY, "a rollback has no canaries", "plan without --canary"))
                : Optional.empty();
    }

    /** Refuses to roll back a whole rollout that has not ended. */
    public static Optional<Refused> notEnded(RolloutSummary past) {
        return past.state()
                .map(state -> new Refused(
                        RefusalCode.NOT_ENDED, "rollout " + past.id() + " is " + state + " and must end first"));
    }

    /** Refuses if a later rollout must be rolled back first. */
    public static Optional<Refused> tooOld(RolloutSummary past) {
        return past.later().map(later -> {
            String next = past.laterTarget().orElse(later);
            return new Refused(
                    RefusalCode.ROLLOUT_TOO_OLD,
                    past.rolledBack()
                            ? "rollout " + past.id() + " has already been rolled back by " + later
                            : "rollout " + next + " of cluster " + past.plan().cluster() + " ran after " + past.id());
        });
    }

    private Optional<Refused> inOrder() {
        Optional<Refused> notEnded = notEnded(past);
        if (notEnded.isPresent()) {
            return notEnded;
        }
        return switch (past.plan().operation().kind()) {
            case UPGRADE, ROLLBACK ->
                past.finalized()
                        ? refusal(past.verdict())
                        : halfChanged().or(() -> tooOld(past)).or(() -> refusal(past.verdict()));
            case RESTORE ->
                past.plan().rejoins()
                        ? nothingToRollBack("only joined nodes to the cluster")
                        : Optional.of(new Refused(
                                RefusalCode.RESTORED,
                                "rollout " + past.id() + " restored a backup",
                                "to get the data it replaced, run 'rota nodes restore NODE --backup " + past.id()
                                        + ".1'"));
            case SELF_UPGRADE -> Optional.of(new Refused(RefusalCode.NO_WAY_BACK, Operation.SelfUpgrade.ONE_WAY));
            case FINALIZE -> nothingToRollBack("installed nothing: it finalized an upgrade");
            case REPAIR -> nothingToRollBack("installed nothing: it undid the leftovers of earlier rollouts");
            case RECONFIGURE -> nothingToRollBack("changed only the configuration");
            case BACKUP -> nothingToRollBack("only backed the nodes up");
            case RESTART, PATCH -> nothingToRollBack("restarted the nodes and did not change their release");
            case RELOAD ->
                nothingToRollBack("did not change any node's release: 'rota reload "
                        + in.cluster().name() + " --from DIRECTORY' reloads the previous module files");
        };
    }

    private Optional<Refused> nothingToRollBack(String why) {
        return Optional.of(new Refused(RefusalCode.NOTHING_TO_TAKE_BACK, "rollout " + past.id() + " " + why));
    }

    private Optional<Refused> halfChanged() {

        return past.halfChangedBy()
                .map(by -> new Refused(
                        RefusalCode.DATA_HALF_CHANGED,
                        "rollout " + past.id() + " started with data that " + by
                                + " had left partly changed, and a rollback would put that data into service"));
    }

    private Optional<Refused> versionsOf(Leg leg) {
        RolloutSummary.Done done = leg.newest();
        // An abandoned rollback may have left a node on the last of these versions.
        List<Version> expected =
                List.of(done.hop().to(), done.hop().from(), leg.done().hop().from());
        TreeSet<String> strange = new TreeSet<>();
        for (Inventory.Node n : in.cluster().nodes()) {
            Version v = standing.version(n);
            if (!expected.contains(v)) {
                strange.add(n.name() + " runs " + v);
            }
        }
        return strange.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.VERSIONS_CHANGED,
                        "expected " + done.hop().from() + " or " + done.hop().to() + " on every node after rollout "
                                + past.id() + ", but " + String.join(", ", strange),
                        "its rollback cannot undo later changes"));
    }

    private List<Inventory.Node> running(Version version) {
        return in.cluster().nodes().stream()
                .filter(n -> standing.version(n).equals(version))
                .toList();
    }

    /** The nodes that the hop changed and that are not back on the old release. */
    private List<Inventory.Node> changed(RolloutSummary.Done done) {
        List<String> stopped = standing.stopped();
        return in.cluster().nodes().stream()
                .filter(n -> done.changed().contains(n.name()))
                .filter(n -> standing.version(n).equals(done.hop().to()) || stopped.contains(n.name()))
                .toList();
    }

    /** Adds the rollback of one leg to the plan, unless a rule refuses it. */
    private Optional<Refused> add(RolloutSummary.Done done, Reversibility way) {
        PreviousRelease target =
                new PreviousRelease(in, past.plan(), standing, done.hop().from());
        Decided decided = decide(done, way);
        boolean keepsData = way == Reversibility.REVERSIBLE;
        boolean keepsDataInFullStop = keepsData && decided.mode() == Mode.FULL_STOP;
        Optional<Refused> refused = target.missing()
                .or(() -> keepsData ? data.unmixed(done) : Optional.empty())
                .or(() -> keepsDataInFullStop ? reachesEarlierUpgrade(done) : Optional.empty())
                .or(() -> softForbidden(done, decided));
        if (refused.isPresent()) {
            return refused;
        }

        List<String> turns = turnOrder(done, decided.mode());
        Backups backups = keepsData ? Backups.NONE : backups(done, turns);
        refused = keepsData ? Optional.empty() : insufficient(done, backups);
        if (refused.isPresent()) {
            return refused;
        }

        List<String> order = withRestoredNodeLast(done, turns, backups);
        RollbackSource source = source(done, order, backups);
        refused = lastNodeOutside(order)
                .or(() -> deletedBackups(done, source))
                .or(() -> decided.mode() == Mode.SOFT ? tooTight() : Optional.empty())
                .or(() -> keepsDataInFullStop
                        ? data.withoutPeers(done, startOnOwnData(order, source))
                        : Optional.empty());
        if (refused.isEmpty()) {
            layOut(done, decided, order, source, target);
        }
        return refused;
    }

    /** A full stop rolls back every node, also those that an earlier rollout has upgraded. */
    private Optional<Refused> reachesEarlierUpgrade(RolloutSummary.Done done) {
        Verdict ofAll = past.verdict(done, Scope.ALL_NODES);
        if (ofAll.reversibility() == Reversibility.REVERSIBLE) {
            return Optional.empty();
        }
        PlannedHop hop = done.hop();
        return Optional.of(new Refused(
                RefusalCode.NO_WAY_BACK,
                hop.rollbackPath().endsAtDrain()
                        ? ofAll.why()
                        : "a full stop would also roll back nodes that ran " + hop.to() + " before rollout " + past.id()
                                + ", and " + hop.from() + " cannot run on their data"));
    }

    private Optional<Refused> softForbidden(RolloutSummary.Done done, Decided decided) {
        boolean softRequested = request.options().mode().equals(Optional.of(Mode.SOFT));
        if (!softRequested || decided.mode() == Mode.SOFT) {
            return Optional.empty();
        }
        return Optional.of(new Refused(
                RefusalCode.SOFT_FORBIDDEN,
                "a soft rollback to " + done.hop().from() + " is not possible: "
                        + decided.reasons().get(decided.reasons().size() - 1).sentence()));
    }

    /** The nodes that take part. Those outside the cluster go first, because they serve nobody. */
    private List<String> turnOrder(RolloutSummary.Done done, Mode mode) {
        List<Inventory.Node> nodes = in.cluster().nodes();
        if (mode == Mode.SOFT) {
            // Only the first leg can be compared with what the nodes run now.
            nodes = planned.isEmpty()
                    ? changed(done)
                    : nodes.stream()
                            .filter(n -> done.changed().contains(n.name()))
                            .toList();
        }
        List<String> detached = detached();
        return new RollbackOrder(in, past.plan(), done)
                .of(nodes, mode == Mode.SOFT).stream()
                        .sorted(Comparator.comparing(n -> !detached.contains(n)))
                        .toList();
    }

    /**
     * The backups of a leg.
     *
     * @param spared the nodes whose backup was deleted, but whose data the upgrade has not changed
     */
    private record Backups(SortedMap<String, RollbackSource.Backup> restored, List<String> spared) {
        static final Backups NONE = new Backups(Collections.emptySortedMap(), List.of());
    }

    private Backups backups(RolloutSummary.Done done, List<String> order) {
        SortedMap<String, RollbackSource.Backup> restored =
                new TreeMap<>(data.restored(done, order, planBuilder.canShrink()));
        List<String> spared = data.deleted(done.id(), restored).stream()
                .filter(node -> !planBuilder.canShrink() && data.needsNoRestore(done, node))
                .toList();
        spared.forEach(restored::remove);
        return new Backups(restored, spared);
    }

    private Optional<Refused> insufficient(RolloutSummary.Done done, Backups backups) {
        Set<String> covered = new TreeSet<>(backups.restored().keySet());
        covered.addAll(backups.spared());
        Optional<Refused> uncovered = data.uncovered(done, covered, planBuilder.canShrink());
        if (uncovered.isPresent() || !backups.restored().isEmpty()) {
            return uncovered;
        }
        boolean allAreBack =
                running(done.hop().from()).size() == in.cluster().nodes().size();
        return allAreBack
                ? nothingToRollBack("has left no node with the release or the data of "
                        + done.hop().to())
                : Optional.of(RollbackData.backupsDeleted(
                        in, done.id(), backups.spared(), done.hop().from()));
    }

    /** The node that stops last starts first, so it must be the one that restores what the others join or share. */
    private List<String> withRestoredNodeLast(RolloutSummary.Done done, List<String> order, Backups backups) {
        SortedMap<String, RollbackSource.Backup> restored = backups.restored();
        if (restored.isEmpty()) {
            return order;
        }
        if (planBuilder.canShrink()) {
            return lastOf(order, restored.firstKey());
        }
        if (in.recipe().installation().sql().isPresent()) {
            return lastOf(
                    order,
                    past.plan()
                            .sharedBackupNode(done.hop())
                            .filter(restored::containsKey)
                            .orElse(restored.firstKey()));
        }
        return order;
    }

    private RollbackSource source(RolloutSummary.Done done, List<String> order, Backups backups) {
        boolean cannotLeave =
                planned.isEmpty() && interrupted && !backups.restored().isEmpty() && planBuilder.canShrink();
        if (!cannotLeave) {
            return new RollbackSource(past.id(), done.id(), backups.restored(), detached());
        }
        // No member serves that the others could leave through. Restoring a node's own backup also takes it out.
        SortedMap<String, RollbackSource.Backup> restored = new TreeMap<>(backups.restored());
        restored.putAll(data.present(done));
        return new RollbackSource(past.id(), done.id(), restored, order.subList(0, order.size() - 1));
    }

    private Optional<Refused> lastNodeOutside(List<String> order) {
        String last = Iterables.getLast(order);
        return detached().contains(last)
                ? Optional.of(new Refused(
                        RefusalCode.MEMBERS_DISAGREE,
                        "the backup to restore is on " + last + ", which is outside the cluster",
                        "start it and join it to the others, then plan again"))
                : Optional.empty();
    }

    private Optional<Refused> deletedBackups(RolloutSummary.Done done, RollbackSource source) {
        List<String> deleted = data.deleted(done.id(), source.restored());
        return deleted.isEmpty()
                ? Optional.empty()
                : Optional.of(RollbackData.backupsDeleted(
                        in, done.id(), deleted, done.hop().from()));
    }

    /** When the cluster is shrunk, all nodes but the last get their data by joining it. */
    private List<String> startOnOwnData(List<String> order, RollbackSource source) {
        return planBuilder.strategy(source) == FullStop.SHRINK ? List.of(Iterables.getLast(order)) : order;
    }

    private void layOut(
            RolloutSummary.Done done,
            Decided decided,
            List<String> order,
            RollbackSource source,
            PreviousRelease target) {
        PlannedHop hop = done.hop();
        boolean keepsData = source.restored().isEmpty();
        // The recipe's check expects the new release, in service.
        List<String> unchecked = planned.isEmpty()
                ? in.cluster().nodes().stream()
                        .filter(n -> !standing.version(n).equals(hop.to())
                                || past.drained().contains(n.name()))
                        .map(Inventory.Node::name)
                        .toList()
                : List.of();
        boolean othersKeepNewRelease = running(hop.to()).stream().anyMatch(n -> !order.contains(n.name()));
        Set<String> reverted = data.reverted(done, order, source.restored().keySet(), othersKeepNewRelease);
        Optional<String> triedFirst =
                keepsData && decided.mode() == Mode.FULL_STOP ? trial(done, order, reverted) : Optional.empty();
        List<Plan.Batch> own =
                planBuilder.layout(decided.mode(), order, source, unchecked, reverted, target.source(), triedFirst);

        int start = batches.size();
        manualSteps(done, start + ManualSteps.firstEffect(own));
        if (decided.mode() == Mode.SOFT) {
            places.add(new RollbackOrder(in, past.plan(), done).explained(order), start, own, false);
        }
        batches.addAll(own);
        RollbackPath forwardAgain = new RollbackPath(
                keepsData ? List.of() : hop.rollbackPath().steps(), Optional.of(hop.artifact()), keepsData);
        planned.add(new PlannedHop(
                in.spelling(hop.to()),
                in.spelling(hop.from()),
                start,
                decided.mode(),
                planBuilder.strategy(source),
                decided.reasons(),
                List.of(),
                hop.from().compareTo(hop.to()) < 0,
                target.artifact(),
                planBuilder.undo(source.restored()),
                forwardAgain,
                Optional.of(source)));
    }

    /** The node that proves, before a second one stops, that the old release starts on the current data. Warns if none can. */
    private Optional<String> trial(RolloutSummary.Done done, List<String> order, Set<String> reverted) {
        List<String> down = order.stream()
                .filter(n -> planned.isEmpty()
                        && (detached().contains(n)
                                || Optional.ofNullable(in.observations().get(n))
                                        .filter(NodeObservation::healthy)
                                        .isEmpty()))
                .toList();
        if (order.size() < 2 || down.size() == order.size()) {
            return Optional.empty();
        }
        if (done.hop().mode() == Mode.SOFT && reverted.isEmpty() && down.size() < 2) {
            Optional<String> node = Stream.concat(down.stream(), order.stream().filter(done.changed()::contains))
                    .findFirst();
            node.ifPresent(n -> warnings.add(done.hop().from() + " is first tried on " + n
                    + " alone; if it fails on the current data, the rollback is held"));
            return node;
        }
        warnings.add("all nodes stop before " + done.hop().from()
                + " is tried on the current data, because no node can be rolled back alone");
        return Optional.empty();
    }

    /** Nodes that are outside the cluster when the next hop begins. */
    private List<String> detached() {
        return shrunk.filter(s -> planned.isEmpty())
                .map(ShrunkCluster::detached)
                .orElse(List.of());
    }

    private record Decided(Mode mode, List<Reason> reasons) {}

    private Decided decide(RolloutSummary.Done done, Reversibility way) {
        PlannedHop hop = done.hop();
        List<Reason> looked = new ArrayList<>();
        boolean asked = request.options().mode().equals(Optional.of(Mode.FULL_STOP));
        looked.add(new Reason(
                Code.OPERATOR_CHOICE,
                asked ? "the operator asked for a full stop" : "the operator did not ask for a full stop",
                asked));
        if (asked) {
            return new Decided(Mode.FULL_STOP, looked);
        }
        long serving = in.cluster().nodes().stream()
                .flatMap(n -> Optional.ofNullable(in.observations().get(n.name())).stream())
                .filter(NodeObservation::healthy)
                .count();
        boolean few = serving < 2 || in.cluster().nodes().size() < 2;
        looked.add(new Reason(
                Code.NOT_CLUSTERED,
                (in.cluster().nodes().size() < 2
                                ? "there is only one node"
                                : serving + " of " + in.cluster().nodes().size() + " nodes serve")
                        + "; a soft rollback needs at least 2",
                few));
        if (few) {
            return new Decided(Mode.FULL_STOP, looked);
        }
        boolean soft = way == Reversibility.REVERSIBLE && hop.mode() == Mode.SOFT;
        if (soft && data.revertsUnderOthers(done)) {
            looked.add(new Reason(
                    Code.TAKES_BACK,
                    "every node reverts the migration, and the others would still use the shared data with " + hop.to(),
                    true));
            return new Decided(Mode.FULL_STOP, looked);
        }
        looked.add(new Reason(
                Code.TAKES_BACK,
                soft
                        ? "the hop was soft, and " + hop.from() + " can run alongside " + hop.to()
                        : way == Reversibility.WITH_RESTORE
                                ? hop.from() + " cannot run on data of " + hop.to()
                                        + ", so all nodes stop to restore the backup"
                                : "the hop from " + hop.from() + " to " + hop.to() + " was a full stop",
                true));
        return new Decided(soft ? Mode.SOFT : Mode.FULL_STOP, looked);
    }

    private Optional<Refused> refusal(Verdict verdict) {
        return verdict.possible()
                ? Optional.empty()
                : Optional.of(new Refused(
                        verdict.code(),
                        "rollout " + past.id() + " from " + past.plan().from() + " to "
                                + past.plan().to() + " cannot be rolled back by Rota: " + verdict.why()
                                + ". Continue with the new release, or roll back with the product's own procedure"));
    }

    private static List<String> lastOf(List<String> order, String node) {
        List<String> moved = new ArrayList<>(order);
        moved.remove(node);
        moved.add(node);
        return moved;
    }

    private Optional<Refused> tooTight() {
        int total = in.cluster().nodes().size();
        if (bounds.maxUnavailable() < 1) {
            return Optional.of(new Refused(
                    RefusalCode.MAX_UNAVAILABLE,
                    "--max-unavailable " + bounds.max()
                            + " is too low: a soft rollback takes one node out of service at a time",
                    "allow 1, or use --mode full-stop"));
        }
        return total - 1 < bounds.minServing()
                ? Optional.of(new Refused(
                        RefusalCode.MIN_SERVING,
                        "with one node out of service, only " + (total - 1) + " of " + total
                                + " serve, fewer than --min-serving " + bounds.min()))
                : Optional.empty();
    }

    private void manualSteps(RolloutSummary.Done done, int before) {
        for (ManualStep step : done.manualSteps()) {
            manual.add(new ManualStep(
                    "b" + (manual.size() + 1),
                    before,
                    "undo this manual step for " + done.hop().to() + " if it breaks "
                            + done.hop().from() + " and the backup does not revert it: " + step.title(),
                    step.lines(),
                    step.cited()));
        }
    }
}

package dev.rota.coordinator.plan.rollback;

import com.google.common.collect.Iterables;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.MonitoringPlanner;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.layout.EarlyReturn;
import dev.rota.coordinator.plan.layout.Estimates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The layout, data loss checks and explanations shared by rollback and restore plans. */
final class RecoveryPlanBuilder {
    private final PlanInputs in;
    private final PlanRequest request;
    private final InstalledVersions standing;
    private final DataLossPolicy loss;
    private final List<String> broken;
    /** Nodes that an earlier hop of this plan starts, so that they serve again. */
    private final Set<String> restarted = new TreeSet<>();

    /** Nodes that must read a backup at the start of the next hop, although only a later one restores it. */
    private final Set<String> readAhead = new TreeSet<>();

    RecoveryPlanBuilder(PlanInputs in, PlanRequest request, InstalledVersions standing, DataLossPolicy loss) {
        this(in, request, standing, loss, standing.stopped());
    }

    /** {@code broken} lists the nodes that are neither checked nor backed up. The default is those that report no version. */
    RecoveryPlanBuilder(
            PlanInputs in, PlanRequest request, InstalledVersions standing, DataLossPolicy loss, List<String> broken) {
        this.broken = broken;
        this.in = in;
        this.request = request;
        this.standing = standing;
        this.loss = loss;
    }

    void readAhead(Collection<String> nodes) {
        readAhead.addAll(nodes);
    }

    private RestorePolicy policy() {
        return request.options().restores();
    }

    /** A budget needs a probe that measures it. */
    Optional<Refused> unwatched() {
        return MonitoringPlanner.refused(in, request);
    }

    /** Refuses {@code --no-backup} if nodes leave the cluster, because leaving requires a backup from the same rollout. */
    Optional<Refused> backupNeeded() {
        return loss.now() && BatchLayout.joins(in.recipe())
                ? Optional.of(new Refused(
                        RefusalCode.BACKUP_NEEDED,
                        "nodes of " + in.recipe().name()
                                + " must leave and rejoin the cluster, which requires a backup of each",
                        "plan without --no-backup"))
                : Optional.empty();
    }

    /** Refuses a restore unless the operator has accepted the loss of the overwritten data, or it is a dry run. */
    Optional<Refused> refused(List<PlannedHop> hops, String what) {
        List<Map.Entry<String, RollbackSource.Backup>> restored = hops.stream()
                .flatMap(h -> h.rollbackOf().stream())
                .flatMap(t -> t.restored().entrySet().stream())
                .toList();
        Optional<Instant> since = restored.stream().map(e -> e.getValue().at()).min(Comparator.naturalOrder());
        return since.filter(at -> !loss.sinceBackup() && !request.dryRun())
                .map(at -> new Refused(
                        RefusalCode.DATA_LOST,
                        what + " replaces the current data: everything written to "
                                + in.cluster().name() + " since " + at
                                + " is lost"
                                + (policy().keeps() ? " to the service (" + policy().effect() + ")" : "")
                                + earlierLoss(restored).map(more -> "; " + more).orElse("")
                                + ". To accept that, add --accept-loss",
                        "--dry-run shows the plan"));
    }

    /** The loss beyond the backups' times, if a node may have missed writes that its peers took. */
    private Optional<String> earlierLoss(Collection<Map.Entry<String, RollbackSource.Backup>> restored) {
        List<String> stale = restored.stream()
                .filter(e -> in.staleBackups().contains(e.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return stale.isEmpty()
                        || in.recipe().clustering().dataShared()
                        || !in.recipe().clustering().clustered()
                ? Optional.empty()
                : Optional.of("earlier writes may be lost too, because " + NameLists.text(stale)
                        + (stale.size() == 1 ? " was down before its backup" : " were down before their backups"));
    }

    /** Whether all nodes but one can leave the cluster and rejoin the remaining one. */
    boolean canShrink() {
        return BatchLayout.joins(in.recipe()) && in.cluster().nodes().size() > 1;
    }

    /** The strategy of a full stop that rolls back this hop. */
    FullStop strategy(RollbackSource hop) {
        return canShrink()
                        && (hop.restores()
                                || !hop.detached().isEmpty()
                                || in.recipe().upgrades().fullStop() == FullStop.SHRINK)
                ? FullStop.SHRINK
                : FullStop.STOP_ALL;
    }

    /**
     * Lays out the batches of a hop.
     *
     * @param order the order in which nodes leave service; the last one starts first
     * @param unchecked nodes that are drained, or already have the hop's target release
     * @param reverted nodes that revert a migration
     * @param source where the release to install comes from
     * @param trial the node that is rolled back alone before a full stop
     */
    List<Plan.Batch> layout(
            Mode mode,
            List<String> order,
            RollbackSource hop,
            List<String> unchecked,
            Set<String> reverted,
            RollbackLayout.Source source,
            Optional<String> trial) {
        readAhead.addAll(hop.restored().keySet());
        List<String> unsaved = broken.stream()
                .filter(node -> !in.recipe().backsUpStopped() && !mustBackUp(node, hop, order))
                .toList();
        RollbackLayout layout = new RollbackLayout(
                in.recipe(),
                order,
                hop.restored().keySet(),
                policy().guarded() ? readAhead : Set.of(),
                reverted,
                estimates(),
                new RollbackLayout.LeftOut(
                        notRestarted(in.stopped()),
                        notRestarted(broken),
                        notRestarted(unsaved),
                        Set.copyOf(unchecked),
                        Set.copyOf(hop.detached()),
                        loss.now(),
                        source),
                policy());
        restarted.addAll(order);
        readAhead.clear();
        if (mode == Mode.SOFT) {
            return layout.soft();
        }
        List<Topology.Wave> waves = in.topology().waves(order);
        List<Plan.Batch> batches =
                strategy(hop) == FullStop.SHRINK ? layout.shrink(trial) : layout.stopAll(trial, waves);
        // A recovery is tested only at its end, so that nothing delays it.
        return EarlyReturn.of(batches, in.recipe(), request.options(), waves.size() == 1, false);
    }

    /** Whether nothing else would keep data that the hop replaces. The node that starts first backs up the shared data. */
    private boolean mustBackUp(String node, RollbackSource hop, List<String> order) {
        Topology.Wave wave = in.topology().waves(order).get(0);
        int first = wave.together() && !canShrink() ? 0 : wave.nodes().size() - 1;
        boolean holder =
                new DataFit(in.recipe()).hasHolder() && node.equals(wave.nodes().get(first));
        return policy().backsUp() && hop.restores() && (hop.restored().containsKey(node) || holder);
    }

    private Set<String> notRestarted(Collection<String> nodes) {
        return nodes.stream().filter(node -> !restarted.contains(node)).collect(Collectors.toSet());
    }

    Estimates estimates() {
        return new Estimates(
                in.recipe(),
                in.measured(),
                request.options().gate().applyTo(in.recipe().monitoring().gate()));
    }

    /** Notes on which effects of the hop can be undone. */
    List<RollbackNote> undo(SortedMap<String, RollbackSource.Backup> restored) {
        List<RollbackNote> all = new ArrayList<>();
        restored.forEach((node, b) -> all.add(new RollbackNote(
                false,
                "data written since " + b.at() + " is lost: "
                        + (canShrink() && restored.size() == 1
                                ? "all nodes are restored from the backup of " + node
                                : node + " is restored from its backup"),
                Optional.empty())));
        earlierLoss(restored.entrySet()).ifPresent(more -> all.add(new RollbackNote(false, more, Optional.empty())));
        if (!restored.isEmpty() && in.recipe().phases().containsKey(Phase.BACKUP)) {
            all.addAll(saved(restored.keySet()));
        }
        all.add(new RollbackNote(
                restored.isEmpty(),
                restored.isEmpty()
                        ? "the current data stays in place; no backup is restored"
                        : "configuration and files that are not in the backup are not restored",
                Optional.empty()));
        return all;
    }

    private List<RollbackNote> saved(Set<String> restored) {
        boolean backsUpStopped = in.recipe().backsUpStopped();
        // A node that neither restores nor joins keeps its data where it is.
        List<String> stopped = broken.stream()
                .filter(node -> !backsUpStopped && (!policy().keeps() || (canShrink() && !restored.contains(node))))
                .toList();
        List<RollbackNote> all = new ArrayList<>();
        if (loss.now()) {
            all.add(new RollbackNote(false, "the current data is not backed up first (--no-backup)", Optional.empty()));
        } else {
            if (!stopped.isEmpty()) {
                all.add(new RollbackNote(
                        false,
                        "the current data of " + String.join(", ", stopped)
                                + " is not backed up first, because the product "
                                + (in.stopped().containsAll(stopped) ? "is not running" : "fails its checks")
                                + " there",
                        Optional.empty()));
            }
            if (backsUpStopped
                    || policy().backsUp()
                    || broken.size() < in.cluster().nodes().size()) {
                all.add(new RollbackNote(
                        true,
                        "the current data is backed up "
                                + (backsUpStopped ? "after all nodes are stopped" : "before any node is stopped"),
                        Optional.empty()));
            }
        }
        return all;
    }

    Plan whole(
            Operation operation,
            List<PlannedHop> hops,
            List<Plan.Batch> batches,
            List<ManualStep> manual,
            Turns turns) {
        SortedMap<String, String> basis = PlanBasis.of(
                in.cluster(),
                in.releases(),
                in.notesDigest(),
                hops.get(0).from(),
                hops.get(hops.size() - 1).to());
        basis.putAll(PlanBasis.stopped(in.stopped()));
        List<Inventory.Node> stopped = in.cluster().nodes().stream()
                .filter(n -> batches.stream()
                        .anyMatch(b -> b.has(Phase.STOP) && b.lane(n.name()).isPresent()))
                .toList();
        return PlanBuilder.of(in, request, standing::member)
                .turns(pause(hops.get(0), batches, manual)
                        .map(batch -> new Turns(turns.order(), List.of(batch)))
                        .orElse(turns))
                .evidence(Evidence.of(manual, in.survey().warnings(stopped)))
                .basis(basis)
                .build(operation, hops, batches)
                .withWarnings(reinstalled(hops))
                .withWarnings(withdrawn(hops));
    }

    /** The batch that closes the service, if the client wants to ask its operator then, and no manual step does. */
    private Optional<Integer> pause(PlannedHop first, List<Plan.Batch> batches, List<ManualStep> manual) {
        boolean takesWrites = in.observations().values().stream().anyMatch(NodeObservation::healthy);
        boolean restores = first.rollbackOf().filter(RollbackSource::restores).isPresent();
        int closing = Iterables.indexOf(batches, batch -> batch.has(Phase.DRAIN) || batch.has(Phase.STOP));
        boolean asks = loss.pausesFirst() && restores && takesWrites && closing > 0;
        return Optional.of(closing).filter(batch -> asks && manual.isEmpty());
    }

    private List<String> withdrawn(List<PlannedHop> hops) {
        return hops.stream()
                .flatMap(hop -> in
                        .release(hop.to())
                        .flatMap(Release::withdrawn)
                        .map(w -> "this returns to " + hop.to() + ", which was withdrawn by " + w.by() + ": "
                                + w.reason())
                        .stream())
                .toList();
    }

    /** The rollback of a rollback is an upgrade, but needs no {@code --again} and counts as a rollback for freezes. */
    private List<String> reinstalled(List<PlannedHop> hops) {
        return in.failed().stream()
                .filter(f -> hops.stream()
                        .anyMatch(
                                hop -> hop.to().equals(f.version()) && hop.to().compareTo(hop.from()) > 0))
                .map(f -> "this installs " + f.version() + ", which the cluster was rolled back from in rollout "
                        + f.rollout() + "; a freeze stops it only if the freeze names rollbacks")
                .toList();
    }
}

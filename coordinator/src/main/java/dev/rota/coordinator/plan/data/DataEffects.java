package dev.rota.coordinator.plan.data;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.data.RecordedBackup;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.upgrade.HopProgress;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Applies the steps of one plan to a cluster's data record. The ledger feeds it the steps that ran, and {@link DataRules} the steps that
 * would run, so a plan is judged by the same rules that record it.
 */
public final class DataEffects {
    /** Bounds the record. The backups of needed rollouts are never dropped. */
    private static final int MAX_BACKUPS = 3000;

    /** Bounds the backups that repeated attempts at one upgrade keep on the nodes. */
    private static final int MAX_NEEDED = 8;

    private final Plan plan;
    private final String rollout;
    private final ClusterData before;
    private final SortedMap<String, Version> installed;
    private final SortedMap<String, DataState> nodes;
    private final List<RecordedBackup> backups;
    private final boolean settled;
    private final Map<Integer, HopEffects> hops = new TreeMap<>();
    private Optional<DataState> shared;
    private Optional<ClusterData.Finalize> finalization;
    private boolean changed;

    /** Starts from the record, completed by what the plan's running members prove. */
    public DataEffects(ClusterData recorded, Plan plan, String rollout) {
        this.plan = plan;
        this.rollout = rollout;
        this.before = recorded.observed(running(plan));
        this.installed = new TreeMap<>(before.installed());
        this.nodes = new TreeMap<>(before.nodes());
        this.backups = new ArrayList<>(before.backups());
        this.shared = before.shared();
        this.finalization = before.finalization();
        this.settled = plan.safeguards().absent().isEmpty()
                && plan.members().stream().allMatch(m -> m.version().equals(plan.from()))
                && Stream.concat(shared.stream(), nodes.values().stream())
                        .allMatch(s -> s.unfinished().isEmpty());
        plan.hops().get(0).detached().forEach(nodes::remove);
    }

    /** A repair may only guess the release of a stopped member. */
    static SortedMap<String, Version> running(Plan plan) {
        SortedMap<String, Version> running = new TreeMap<>();
        if (!plan.operation().onlyCompensates() && plan.operation().operatesProduct()) {
            plan.members().stream()
                    .filter(m -> !plan.basis().containsKey(PlanBasis.stopped(m.node())))
                    .forEach(m -> running.put(m.node(), m.version()));
        }
        return running;
    }

    Optional<DataState> own(String node) {
        return Optional.ofNullable(nodes.get(node));
    }

    Optional<DataState> shared() {
        return shared;
    }

    /**
     * Applies a step that may have had its effect.
     *
     * @param back whether the step belongs to the rollback of a node's turn
     * @param done whether the step is known to have succeeded
     */
    public void step(int batch, String node, Phase phase, boolean back, boolean done) {
        if (!plan.operation().keepsNodesInService()) {
            hop(batch).step(node, phase, back, done);
        }
    }

    /** Records the verified backup of a step. */
    public void backup(int batch, String node, RollbackSource.Backup file) {
        HopEffects hop = hop(batch);
        Version release = installed.getOrDefault(node, hop.hop.from());
        backups.add(new RecordedBackup(
                hop.id,
                node,
                release,
                file,
                hop.holder.equals(node),
                own(node).orElseGet(() -> DataState.of(release)),
                shared.orElseGet(() -> DataState.of(release))));
    }

    /** The record after the steps. */
    public ClusterData result(Instant at) {
        boolean upgrade = changed && plan.operation() instanceof Operation.Upgrade;
        List<String> needed = new ArrayList<>(upgrade && settled ? List.of() : before.needed());
        if (upgrade || (changed && plan.operation() instanceof Operation.Rollback)) {
            needed.add(rollout);
        }
        if (needed.size() > MAX_NEEDED) {
            // The first attempt has the backups from before any change.
            needed.remove(1);
        }
        // A backup that was repeated after a wait replaces the earlier one on the node.
        Set<String> seen = new TreeSet<>();
        List<RecordedBackup> kept = new ArrayList<>();
        for (int i = backups.size() - 1; i >= 0; i--) {
            RecordedBackup b = backups.get(i);
            if (seen.add(b.hop() + "/" + b.node()) && (kept.size() < MAX_BACKUPS || needed.contains(b.rollout()))) {
                kept.add(b);
            }
        }
        Collections.reverse(kept);
        return new ClusterData(
                at.isAfter(before.at()) ? at : before.at(),
                installed,
                nodes,
                shared,
                kept,
                needed,
                upgrade
                        ? Optional.of(new ClusterData.Target(
                                plan.to(), plan.hops().stream().allMatch(hop -> hop.mode() == Mode.SOFT), rollout))
                        : before.target(),
                finalization,
                before.histories(),
                before.sightings());
    }

    private HopEffects hop(int batch) {
        PlannedHop hop = plan.hopOf(batch);
        return hops.computeIfAbsent(hop.firstBatch(), first -> new HopEffects(hop));
    }

    private final class HopEffects {
        private final PlannedHop hop;
        private final String id;
        private final String holder;
        private final boolean upward;
        private final RollbackFeasibility feasibility;
        private final HopProgress progress = HopProgress.after(List.of());

        HopEffects(PlannedHop hop) {
            this.hop = hop;
            this.id = rollout + "." + (plan.hops().indexOf(hop) + 1);
            this.holder = plan.sharedBackupNode(hop).orElse("");
            this.upward = hop.to().compareTo(hop.from()) > 0;
            this.feasibility = RollbackFeasibility.of(plan, hop);
        }

        void step(String node, Phase phase, boolean back, boolean done) {
            Version release = back ? hop.from() : hop.to();
            if (phase == Phase.LEAVE && done) {
                nodes.remove(node);
            } else if (phase == Phase.JOIN && done) {
                nodes.put(node, DataState.copied(release, nodes.values()));
            } else if (phase == Phase.FINALIZE) {
                finalizeStep(done);
            } else if (!plan.operation().keepsReleaseAndData()) {
                change(node, phase, release, back, done);
            }
        }

        private void change(String node, Phase phase, Version release, boolean back, boolean done) {
            boolean forward = upward && !back;
            switch (phase) {
                case INSTALL -> install(node, release, forward, done);
                case MIGRATE -> migrate(node, release, forward, done);
                case RESTORE -> {
                    if (back || hop.rollbackOf().isPresent()) {
                        restore(node, release, back, done);
                    } else if (forward) {
                        update(
                                node,
                                s -> done ? s.at(release) : s.begun(unfinished(DataState.Change.CATCH_UP, release)));
                    }
                }
                case START -> {
                    if (forward
                            && plan.safeguards().finalizes()
                            && finalization
                                    .filter(f -> f.done() && f.version().equals(release))
                                    .isEmpty()) {
                        finalization = Optional.of(new ClusterData.Finalize(rollout, release, false));
                    }
                    if (forward && !planned(Phase.MIGRATE) && hop.rollbackOf().isEmpty()) {
                        UnaryOperator<DataState> converted =
                                s -> s.unfinished().isEmpty() && s.version().compareTo(release) < 0 ? s.at(release) : s;
                        update(node, converted);
                        updateShared(converted);
                    }
                }
                case CONTRACT -> {}
                default -> {
                    return;
                }
            }
            changed = true;
            if (forward && hop.rollbackOf().isEmpty()) {
                raiseFloor(node, phase);
            }
        }

        private void install(String node, Version release, boolean forward, boolean done) {
            if (done) {
                installed.put(node, release);
            } else {
                installed.remove(node);
            }
            if (forward && planned(Phase.MIGRATE) && wasStoppedOnOldRelease(node)) {
                // Nothing else would show that the data of a node that Rota never saw running still needs the
                // migration.
                nodes.putIfAbsent(node, DataState.of(hop.from()));
            }
            if (forward && catchesUp()) {
                update(
                        node,
                        s -> s.unfinished().isEmpty() ? s.begun(unfinished(DataState.Change.CATCH_UP, release)) : s);
            } else if (!forward && done) {
                nodes.computeIfPresent(
                        node, (n, s) -> s.awaits(DataState.Change.CATCH_UP) ? s.migrated(s.version()) : s);
            }
            finalization = finalization.filter(f -> f.version().compareTo(release) <= 0
                    || Stream.concat(
                                    plan.members().stream().map(Plan.Member::node), plan.safeguards().absent().stream())
                            .anyMatch(other -> f.version().equals(installed.get(other))));
        }

        private boolean wasStoppedOnOldRelease(String node) {
            return plan.operation() instanceof Operation.Upgrade
                    && plan.basis().containsKey(PlanBasis.stopped(node))
                    && plan.member(node).version().equals(hop.from())
                    && !hop.detached().contains(node);
        }

        private void migrate(String node, Version release, boolean forward, boolean done) {
            DataState.Unfinished change = unfinished(
                    !forward
                            ? DataState.Change.REVERT
                            : keepsData() ? DataState.Change.CATCH_UP : DataState.Change.MIGRATION,
                    release);
            UnaryOperator<DataState> migrated = s -> done ? s.migrated(release) : s.begun(change);
            update(node, migrated);
            updateShared(migrated);
            if (done && forward && catchesUp()) {
                update(node, s -> s.begun(unfinished(DataState.Change.CATCH_UP, release)));
            }
        }

        /** Without the holder's backup, a planner restores only backups that each include the shared data. */
        private void restore(String node, Version release, boolean back, boolean done) {
            Map<String, RollbackSource.Backup> restored = hop.rollbackOf()
                    .filter(source -> !back)
                    .map(RollbackSource::restored)
                    .orElseGet(TreeMap::new);
            Optional<RecordedBackup> backup = backups.stream()
                    .filter(b -> b.node().equals(node)
                            && (back ? b.hop().equals(id) : b.file().equals(restored.get(node))))
                    .reduce((earlier, later) -> later);
            DataState.Unfinished change = unfinished(DataState.Change.RESTORE, release);
            update(
                    node,
                    s -> done
                            ? backup.map(RecordedBackup::own).orElseGet(() -> DataState.of(release))
                            : s.begun(change));
            boolean othersHold = backup.filter(RecordedBackup::holder).isEmpty()
                    && backups.stream()
                            .anyMatch(b -> b.holder()
                                    && !b.node().equals(node)
                                    && b.file().equals(restored.get(b.node())));
            if (!back && !othersHold) {
                updateShared(s -> done
                        ? backup.map(RecordedBackup::shared).orElseGet(() -> DataState.of(release))
                        : s.begun(change));
            }
        }

        private void finalizeStep(boolean done) {
            raiseAllFloors();
            String upgrade = finalization
                    .filter(f -> f.version().equals(hop.to()))
                    .map(ClusterData.Finalize::rollout)
                    .orElse(rollout);
            finalization = Optional.of(new ClusterData.Finalize(upgrade, hop.to(), done));
        }

        /** In a soft hop, old nodes use the shared store until the last of them has had its turn. */
        private void raiseFloor(String node, Phase phase) {
            progress.phases().add(phase);
            if (phase != Phase.CONTRACT) {
                progress.changed().add(node);
            }
            if (phase == Phase.INSTALL || !feasibility.outgrown(progress)) {
                return;
            }
            boolean last = plan.safeguards().absent().isEmpty()
                    && progress.changed().size() + feasibility.upgradedBefore().size()
                            >= plan.members().size();
            if (phase == Phase.CONTRACT || (last && hop.mode() == Mode.SOFT)) {
                raiseAllFloors();
                return;
            }
            update(node, s -> s.withFloor(hop.to()));
            if (hop.mode() == Mode.FULL_STOP) {
                updateShared(s -> s.withFloor(hop.to()));
            }
        }

        private void raiseAllFloors() {
            nodes.replaceAll((node, s) -> s.withFloor(hop.to()));
            updateShared(s -> s.withFloor(hop.to()));
        }

        /** Whether the migration is the script for hops within a series, whose rollback path has no restore. */
        private boolean keepsData() {
            RollbackPath path = hop.rollbackPath();
            return hop.migrations().size() == 1
                    && path.readsNewerData()
                    && path.steps().stream().noneMatch(s -> s.phase() == Phase.RESTORE);
        }

        private boolean catchesUp() {
            return hop.rollbackOf().isEmpty() && planned(Phase.RESTORE);
        }

        private boolean planned(Phase phase) {
            return feasibility.planned().phases().contains(phase);
        }

        private DataState.Unfinished unfinished(DataState.Change change, Version target) {
            return new DataState.Unfinished(
                    change, target.equals(hop.to()) ? hop.from() : hop.to(), target, rollout, hop.mode() == Mode.SOFT);
        }

        private void update(String node, UnaryOperator<DataState> change) {
            nodes.put(node, change.apply(own(node).orElseGet(() -> DataState.of(hop.from()))));
        }

        private void updateShared(UnaryOperator<DataState> change) {
            shared = Optional.of(change.apply(shared.orElseGet(() -> DataState.of(hop.from()))));
        }
    }
}

package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a hop can be rolled back. Plans, status reports, rollback plans and the engine all ask {@link #decide}.
 *
 * @param planned all that the hop does if it succeeds
 * @param oneWay the release notes describe an irreversible change
 * @param runsSql Rota runs SQL statements in the hop
 * @param holders the nodes whose backups a restore of the whole cluster needs
 * @param upgradedBefore nodes that already ran the new release when the hop began
 */
public record RollbackFeasibility(
        Version from,
        Version to,
        Mode mode,
        RollbackPath path,
        HopProgress planned,
        boolean oneWay,
        boolean runsSql,
        List<String> holders,
        List<String> upgradedBefore) {

    /** What is rolled back. */
    public enum Scope {
        /** One node during the rollout; the others keep serving. */
        NODE,
        /** The nodes that the hop changed. */
        CHANGED_NODES,
        /** Every node, as a full stop requires. */
        ALL_NODES
    }

    /**
     * The decision.
     *
     * @param code together with {@code why}, explains {@link Reversibility#IRREVERSIBLE}
     */
    public record Verdict(Reversibility reversibility, RefusalCode code, String why) {
        /** The old release continues with the current data. */
        public static final Verdict KEEPS_DATA = new Verdict(Reversibility.REVERSIBLE, RefusalCode.NO_WAY_BACK, "");

        private static final Verdict RESTORES = new Verdict(Reversibility.WITH_RESTORE, RefusalCode.NO_WAY_BACK, "");

        private static Verdict impossible(RefusalCode code, String why) {
            return new Verdict(Reversibility.IRREVERSIBLE, code, why);
        }

        /** Whether Rota can roll back, with or without a restore. */
        public boolean possible() {
            return reversibility != Reversibility.IRREVERSIBLE;
        }

        /** The worse of the two. */
        public Verdict and(Verdict other) {
            return reversibility.and(other.reversibility) == reversibility ? this : other;
        }
    }

    public static RollbackFeasibility of(Plan plan, PlannedHop hop) {
        boolean mixedAtStart = hop.firstBatch() == 0 && plan.operation() instanceof Operation.Upgrade;
        return new RollbackFeasibility(
                hop.from(),
                hop.to(),
                hop.mode(),
                hop.rollbackPath(),
                HopProgress.after(plan.batchesOf(hop)),
                hop.undo().stream().anyMatch(u -> !u.possible() && u.cited().isPresent()),
                plan.runsSql(hop),
                plan.operation() instanceof Operation.Restore restore
                        ? List.of(restore.node())
                        : plan.members().stream().map(Plan.Member::node).toList(),
                plan.members().stream()
                        .filter(m -> mixedAtStart && m.version().equals(hop.to()))
                        .map(Plan.Member::node)
                        .toList());
    }

    /** Returns a copy that assumes the old release can be installed, from the catalogue or the nodes' disks. */
    public RollbackFeasibility withOldRelease() {
        RollbackPath open = path.withObstacle("");
        return new RollbackFeasibility(from, to, mode, open, planned, oneWay, runsSql, holders, upgradedBefore);
    }

    /** Returns a copy for a hop that changed the data irreversibly, regardless of its plan. */
    public RollbackFeasibility asOneWay() {
        return new RollbackFeasibility(from, to, mode, path, planned, true, runsSql, holders, upgradedBefore);
    }

    /**
     * Returns a copy that accounts for every node that may have run the new release. This matters if data is compatible only while versions
     * are mixed.
     */
    public RollbackFeasibility given(Collection<String> changed) {
        if (!path.whileMixed()) {
            return this;
        }
        boolean mixed = holders.stream().anyMatch(n -> !changed.contains(n) && !upgradedBefore.contains(n));
        RollbackPath known =
                path.withReadsNewerData(path.readsNewerData() || mixed).withWhileMixed(false);
        return new RollbackFeasibility(from, to, mode, known, planned, oneWay, runsSql, holders, upgradedBefore);
    }

    /** Whether and how a rollback is possible at this point. */
    public Verdict decide(HopProgress progress, Scope scope) {
        if (path.whileMixed()) {
            return given(progress.changed()).decide(progress, scope);
        }
        if (progress.phases().contains(Phase.FINALIZE)) {
            return Verdict.impossible(
                    RefusalCode.NO_WAY_BACK, "finalization of " + to + " has begun, and it cannot be undone");
        }
        if (!path.obstacle().isEmpty() && progress.phases().contains(Phase.INSTALL)) {
            return Verdict.impossible(
                    RefusalCode.NO_WAY_BACK, from + " cannot be reinstalled (" + path.obstacle() + ")");
        }
        if (path.endsAtDrain() && !oldNodeServes(progress, scope)) {
            return Verdict.impossible(
                    RefusalCode.NO_WAY_BACK,
                    from + " can get its data only from a node that still serves with it, and "
                            + (scope == Scope.ALL_NODES ? "a full stop leaves none" : "the last one has been drained"));
        }
        if (path.needsBackup() && scope == Scope.NODE && progress.touchedData()) {
            return Verdict.impossible(
                    RefusalCode.NO_WAY_BACK,
                    to + " is known to convert the data; abort, and roll back the whole rollout from its backup");
        }
        boolean allNodes = scope == Scope.ALL_NODES
                || (mode == Mode.FULL_STOP && progress.phases().contains(Phase.INSTALL));
        boolean includesEarlier = scope != Scope.NODE && allNodes && !upgradedBefore.isEmpty();
        boolean outgrown =
                scope == Scope.NODE ? nodeDataOutgrown(progress) : clusterDataOutgrown(progress, includesEarlier);
        if (!outgrown) {
            return Verdict.KEEPS_DATA;
        }
        if (!reverts(Phase.RESTORE) || planned.backedUp().isEmpty()) {
            return Verdict.impossible(
                    RefusalCode.NO_WAY_BACK,
                    "the new release may have changed the data"
                            + (scope == Scope.NODE ? " of " + String.join(", ", progress.changed()) : "") + ", " + from
                            + " cannot run on that data, and "
                            + (reverts(Phase.RESTORE)
                                    ? "there is no verified backup to restore"
                                    : "the recipe does not define how to restore the backup (rollback: restore)"));
        }
        if (scope != Scope.NODE && (oneWay || path.needsBackup() || !rejoins()) && !upgradedBefore.isEmpty()) {
            return Verdict.impossible(
                    RefusalCode.NO_BACKUP,
                    String.join(", ", upgradedBefore) + " already ran " + to
                            + " before this rollout, so it has no backup of their data that " + from + " can use");
        }
        Set<String> missing = new TreeSet<>(scope == Scope.NODE ? progress.changed() : restoredNodes(progress));
        missing.removeAll(progress.backedUp());
        boolean peerHasOne =
                scope != Scope.NODE && rejoins() && !progress.backedUp().isEmpty();
        return missing.isEmpty() || peerHasOne
                ? Verdict.RESTORES
                : Verdict.impossible(
                        RefusalCode.NO_BACKUP,
                        "there is no verified backup of " + String.join(", ", missing) + " to restore");
    }

    private boolean oldNodeServes(HopProgress progress, Scope scope) {
        return scope != Scope.ALL_NODES
                && holders.stream()
                        .anyMatch(n -> !progress.drained().contains(n)
                                && !progress.changed().contains(n)
                                && !upgradedBefore.contains(n));
    }

    /** Whether the old release can no longer use the data of the nodes that have come this far. */
    public boolean outgrown(HopProgress progress) {
        return given(progress.changed()).clusterDataOutgrown(progress, false);
    }

    /** The nodes that need their own backup restored, unless they get their data by joining. */
    public Collection<String> restoredNodes(HopProgress progress) {
        boolean ownData = mode == Mode.SOFT && !path.readsNewerData() && !contracted(progress);
        return ownData ? progress.changed() : holders;
    }

    /** A node that leaves and joins again gets its data from its peers. */
    private boolean nodeDataOutgrown(HopProgress progress) {
        boolean fromPeers = rejoins() && progress.phases().contains(Phase.LEAVE);
        return progress.touchedData() && !fromPeers && !path.readsNewerData();
    }

    private boolean clusterDataOutgrown(HopProgress progress, boolean includesEarlier) {
        if (contracted(progress)) {
            return true;
        }
        if (!progress.touchedData() && !includesEarlier) {
            return false;
        }
        boolean migrated = progress.phases().contains(Phase.MIGRATE) && !reverts(Phase.MIGRATE);
        boolean ranOnOwnData =
                !rejoins() && (includesEarlier || !progress.changed().isEmpty());
        return oneWay
                || path.needsBackup()
                || (!path.readsNewerData() && (migrated || mode == Mode.FULL_STOP || ranOnOwnData));
    }

    private boolean contracted(HopProgress progress) {
        return runsSql && progress.phases().contains(Phase.CONTRACT);
    }

    private boolean rejoins() {
        return planned.phases().contains(Phase.JOIN);
    }

    private boolean reverts(Phase phase) {
        return path.steps().stream().anyMatch(s -> s.phase() == phase);
    }

    /** The verdict after each batch of a plan, for a rollback to where the batch's hop began. */
    public static List<Reversibility> afterEachBatch(Plan plan) {
        List<Reversibility> all = new ArrayList<>();
        for (PlannedHop hop : plan.hops()) {
            RollbackFeasibility feasibility = of(plan, hop);
            HopProgress progress = HopProgress.after(List.of());
            for (Plan.Batch batch : plan.batchesOf(hop)) {
                progress.include(batch);
                all.add(feasibility.decide(progress, Scope.CHANGED_NODES).reversibility());
            }
        }
        return List.copyOf(all);
    }
}

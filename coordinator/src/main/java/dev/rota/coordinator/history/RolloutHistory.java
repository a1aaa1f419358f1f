package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.RollbackClaim;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Drift;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.maintenance.ReloadRollbackPlanner;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.plan.rollback.SavedBackup;
import dev.rota.coordinator.plan.upgrade.HopProgress;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Verdict;
import dev.rota.coordinator.rollout.engine.ReloadRules;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.internal.CopyFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives a rollout's effects on its cluster from its step records. */
public final class RolloutHistory {
    static final List<Phase> CHANGES_DATA = List.of(Phase.MIGRATE, Phase.RESTORE, Phase.CONTRACT);

    private static final String NOT_NEEDED = "not needed: no node has a release that it installed";

    private final RolloutState state;

    private RolloutHistory(RolloutState state) {
        this.state = state;
    }

    /** Summarizes a rollout, using only the hazards known to its plan. */
    public static RolloutSummary of(CoordinatorState all, RolloutState state) {
        return of(all, state, MissedHazards.NONE);
    }

    /** Summarizes a rollout for planning its rollback. */
    public static RolloutSummary of(CoordinatorState all, RolloutState state, MissedHazards missed) {
        RollbackChain succession = new RollbackChain(all, state);
        Set<String> rolledBack = succession.hopsRolledBack();
        Optional<RolloutState> later = succession.later().stream()
                .filter(r -> r.plan().operation().keepsReleaseAndData()
                        ? loadsTheSame(all, r, state)
                                || (finalizes(r, state.plan().to())
                                        && state.plan().reload().isEmpty())
                        : !leftAllAsItWas(r)
                                && !(state.plan().operation().keepsReleaseAndData() && ClusterQueue.waitsToBegin(r)))
                .reduce((a, b) -> b);
        return new RolloutSummary(
                state.id(),
                state.plan(),
                state.status().ended()
                        ? Optional.empty()
                        : Optional.of(state.status().label()),
                later.map(RolloutState::id),
                new RolloutHistory(state)
                        .hops(missed).stream()
                                .takeWhile(done -> !rolledBack.contains(done.id()))
                                .map(done -> withLaterFinalization(done, succession.later()))
                                .map(done -> recorded(all, state, done))
                                .toList(),
                left(succession.attempts().stream().reduce(state, (a, b) -> b)),
                succession.halfChangedBy(),
                leftOver(all, state, Phase.LEAVE),
                bypassed(state),
                leftOver(all, state, Phase.DRAIN),
                later.flatMap(succession::target));
    }

    private static Set<String> leftOver(CoordinatorState all, RolloutState state, Phase phase) {
        return all.clusterFacts().leftOver(state.plan().cluster()).stream()
                .filter(c -> c.phase() == phase)
                .map(Compensation::node)
                .collect(Collectors.toSet());
    }

    /** Corrects a hop by the data record: replaced machines lose their backups, and an evicted rollout's finalize phase counts. */
    private static RolloutSummary.Done recorded(CoordinatorState all, RolloutState state, RolloutSummary.Done done) {
        if (!state.status().ended()) {
            return done;
        }
        SortedMap<String, RollbackSource.Backup> backups = new TreeMap<>(done.backups());
        backups.entrySet().removeIf(e -> lost(all, done.id(), e.getKey(), e.getValue()));
        Set<Phase> phases = EnumSet.noneOf(Phase.class);
        phases.addAll(done.phases());
        if (state.plan().safeguards().finalizes()
                && DataRecords.of(all, state.plan().cluster())
                        .finalization()
                        .filter(f -> f.done()
                                && f.version().equals(done.hop().to())
                                && done.hop().to().compareTo(done.hop().from()) > 0)
                        .isPresent()) {
            phases.add(Phase.FINALIZE);
        }
        return new RolloutSummary.Done(
                done.id(),
                done.hop(),
                phases,
                done.started(),
                backups,
                done.manualSteps(),
                done.changed(),
                done.drained(),
                done.converted() || mixEnded(all, state, done));
    }

    /** Where the old release reads the data only while it runs on a member, that ends when the last one is removed, replaced or upgraded. */
    private static boolean mixEnded(CoordinatorState all, RolloutState state, RolloutSummary.Done done) {
        RollbackFeasibility planned = RollbackFeasibility.of(state.plan(), done.hop());
        List<String> present = all.inventory()
                .cluster(state.plan().cluster())
                .map(Inventory.Cluster::nodeNames)
                .orElse(planned.holders());
        Map<String, Version> installed =
                DataRecords.of(all, state.plan().cluster()).installed();
        return planned.path().needsMix()
                && planned.holders().stream()
                        .filter(n -> !done.changed().contains(n)
                                && !planned.upgradedBefore().contains(n))
                        .filter(n -> installed.getOrDefault(n, planned.from()).compareTo(planned.to()) < 0
                                && !Drift.runsAnotherVersion(all, n))
                        .noneMatch(n -> present.contains(n)
                                && all.registry()
                                        .inventory()
                                        .replacedAt(n)
                                        .filter(state.startedAt()::isBefore)
                                        .isEmpty());
    }

    /** Whether a backup is gone with the node's machine, and no rollout has copied it. */
    private static boolean lost(CoordinatorState all, String hop, String node, RollbackSource.Backup backup) {
        return all.registry()
                        .inventory()
                        .replacedAt(node)
                        .filter(backup.at()::isBefore)
                        .isPresent()
                && !copied(all, hop, backup);
    }

    /** Whether a rollout has copied this backup to a repository. */
    public static boolean copied(CoordinatorState all, String hop, RollbackSource.Backup backup) {
        return all.inOrder().stream()
                .flatMap(r -> r.history().stream())
                .anyMatch(step -> backup.sha256().equals(step.facts().get(CopyFacts.copied(hop))));
    }

    private static Set<String> bypassed(RolloutState state) {
        return Stream.concat(
                        state.plan().safeguards().absent().stream(),
                        state.nodes().keySet().stream().filter(state::passedOver))
                .filter(node -> HopProgress.CHANGES.stream().allMatch(phase -> state.attempts(node, phase) == 0))
                .collect(Collectors.toSet());
    }

    private static boolean finalizes(RolloutState r, Version release) {
        return r.plan().hops().stream()
                .anyMatch(hop -> hop.to().equals(release)
                        && new RolloutHistory(r).phases(hop).contains(Phase.FINALIZE));
    }

    private static RolloutSummary.Done withLaterFinalization(RolloutSummary.Done done, List<RolloutState> later) {
        if (later.stream().noneMatch(r -> finalizes(r, done.hop().to()))) {
            return done;
        }
        Set<Phase> phases = EnumSet.of(Phase.FINALIZE);
        phases.addAll(done.phases());
        return new RolloutSummary.Done(
                done.id(),
                done.hop(),
                phases,
                done.started(),
                done.backups(),
                done.manualSteps(),
                done.changed(),
                done.drained(),
                done.converted());
    }

    /** Whether the rollout has started to change data in its current hop. */
    static boolean changesDataInItsHop(RolloutState state) {
        return new RolloutHistory(state).phases(state.hop()).stream().anyMatch(CHANGES_DATA::contains);
    }

    /** Whether {@code r} changed any of the modules of {@code other} and was not rolled back. */
    private static boolean loadsTheSame(CoordinatorState all, RolloutState r, RolloutState other) {
        List<String> names = other.plan().reload().map(Reload::names).orElse(List.of());
        return r.plan()
                        .reload()
                        .filter(x -> x.names().stream().anyMatch(names::contains))
                        .isPresent()
                && r.plan().rollbackOf().isEmpty()
                && !loaded(r).isEmpty()
                && all.inOrder().stream()
                        .noneMatch(b -> b.status() instanceof RolloutStatus.Succeeded
                                && b.plan().reload().isPresent()
                                && b.plan().rollbackOf().equals(Optional.of(r.id())));
    }

    /** The nodes whose modules a reload has or may have changed, except those that it rolled back. */
    public static SortedSet<String> loaded(RolloutState reload) {
        SortedSet<String> nodes = new TreeSet<>();
        reload.plan().reload().map(r -> r.changes().keySet()).orElse(new TreeSet<>()).stream()
                .filter(n -> ReloadRules.CHANGES.stream().anyMatch(p -> reload.attempts(n, p) > 0))
                .filter(n -> !(reload.rollbacks().containsKey(n)
                        && reload.facts().verified().contains(n)))
                .forEach(nodes::add);
        return nodes;
    }

    /**
     * The releases of stopped nodes that are otherwise unchanged: no node of their cluster has changed release or data since the rollout
     * that stopped them began.
     */
    public static SortedMap<String, Version> untouched(CoordinatorState all, Collection<Compensation> leftOver) {
        SortedMap<String, Version> untouched = new TreeMap<>();
        for (Compensation c : leftOver) {
            Optional<RolloutState> by = all.rollout(c.rollout()).filter(r -> c.phase() == Phase.STOP);
            by.filter(r -> all.inOrder().stream()
                            .dropWhile(x -> !x.id().equals(r.id()))
                            .filter(x -> x.plan().cluster().equals(r.plan().cluster()))
                            .allMatch(RolloutHistory::leftAllAsItWas))
                    .flatMap(r -> release(all, r, c.node()))
                    .ifPresent(version -> untouched.put(c.node(), version));
        }
        return untouched;
    }

    /** The release of a node that a rollout stopped. That of a neighbour is known until its own cluster is changed. */
    private static Optional<Version> release(CoordinatorState all, RolloutState r, String node) {
        if (r.nodes().containsKey(node)) {
            return Optional.of(r.plan().member(node).version());
        }
        return r.plan().safeguards().neighbours().stream()
                .filter(n -> n.node().equals(node))
                .filter(n -> all.rolloutsOf(n.cluster())
                        .filter(x -> x.startedAt().isAfter(r.startedAt()))
                        .allMatch(RolloutHistory::leftAllAsItWas))
                .map(Neighbour::version)
                .findFirst();
    }

    /**
     * The stopped nodes that are safe to start, by their release: the {@link #untouched} ones, and those of a full stop that had finished
     * all its changes and begun to start the nodes.
     */
    public static SortedMap<String, Version> startable(
            CoordinatorState all, String cluster, Collection<Compensation> leftOver) {
        SortedMap<String, Version> startable = untouched(all, leftOver);
        all.rolloutsOf(cluster)
                .filter(r -> !leftAllAsItWas(r))
                .reduce((a, b) -> b)
                .filter(r -> r.hop().mode() == Mode.FULL_STOP
                        && r.hop().strategy() == FullStop.STOP_ALL
                        && new RolloutHistory(r).phases(r.hop()).contains(Phase.START))
                .ifPresent(r -> {
                    SortedMap<String, Version> installed = left(r);
                    leftOver.stream()
                            .filter(c -> c.phase() == Phase.STOP && r.hop().to().equals(installed.get(c.node())))
                            .forEach(
                                    c -> startable.putIfAbsent(c.node(), r.hop().to()));
                });
        return startable;
    }

    /** Whether the rollout ended with every node's release and data unchanged. Planning checks whether the nodes are serving. */
    static boolean leftAllAsItWas(RolloutState r) {
        SortedMap<String, Version> left = left(r);
        return r.status().ended()
                && r.plan().members().stream()
                        .allMatch(m -> CHANGES_DATA.stream().allMatch(p -> r.attempts(m.node(), p) == 0))
                && r.plan().members().stream().allMatch(m -> m.version().equals(left.get(m.node())));
    }

    /**
     * The release the rollout has left on each node. A node on which an installation failed, or whose answer is missing, may have
     * either, and is left out. A patch installs no other release.
     */
    public static SortedMap<String, Version> left(RolloutState state) {
        SortedMap<String, Version> left = new TreeMap<>();
        state.plan().members().forEach(m -> left.put(m.node(), m.version()));
        if (state.plan().operation().keepsNodesInService()
                || state.plan().patch().isPresent()) {
            return left;
        }
        for (StepRecord r : state.history()) {
            if (r.phase() == Phase.INSTALL && r.gate().isEmpty()) {
                PlannedHop hop = state.plan().hopOf(r.batch());
                if (r.outcome() == StepReport.Outcome.DONE) {
                    left.put(r.node(), r.back() ? before(state, hop, r.node()) : hop.to());
                } else if (r.outcome() != StepReport.Outcome.REFUSED) {
                    left.remove(r.node());
                }
            }
        }
        state.nodes().forEach((node, s) -> {
            if (s instanceof NodeState.Working w && w.phase() == Phase.INSTALL) {
                left.remove(node);
            } else if (s instanceof NodeState.Stuck st && st.gate().isEmpty() && st.phase() == Phase.INSTALL) {
                left.remove(node);
            }
        });
        return left;
    }

    /** What the cluster's last rollout has {@link #left}. Repairs and full-stop rollbacks may only guess the release of a stopped node. */
    public static SortedMap<String, Version> installed(CoordinatorState all, String cluster) {
        return all.inOrder().stream()
                .filter(r -> r.plan().cluster().equals(cluster)
                        && !r.plan().operation().onlyCompensates())
                .reduce((a, b) -> b)
                .filter(r -> r.plan().rollbackOf().isEmpty() || r.plan().mode() == Mode.SOFT)
                .map(RolloutHistory::left)
                .orElseGet(TreeMap::new);
    }

    private static Version before(RolloutState state, PlannedHop hop, String node) {
        return hop.firstBatch() == 0 ? state.plan().member(node).version() : hop.from();
    }

    /** A node's backups from the cluster's rollouts, newest first, except backups of half-changed data. */
    public static List<SavedBackup> saved(CoordinatorState all, String cluster, String node) {
        List<SavedBackup> saved = new ArrayList<>();
        for (RolloutState r : all.inOrder()) {
            // The backup of a node that rejoins has only its side of a partition, or nothing at all.
            if (!r.plan().cluster().equals(cluster) || r.plan().rejoins()) {
                continue;
            }
            boolean halfChanged = new RollbackChain(all, r).halfChangedBy().isPresent();
            for (RolloutSummary.Done done : new RolloutHistory(r).hops(MissedHazards.NONE)) {
                RollbackSource.Backup backup = done.backups().get(node);
                if (backup != null
                        && !lost(all, done.id(), node, backup)
                        && !(halfChanged && done.hop().firstBatch() == 0)) {
                    saved.add(
                            0,
                            new SavedBackup(
                                    r.id(),
                                    done.id(),
                                    r.plan().operation() instanceof Operation.Backup
                                            ? r.plan().member(node).version()
                                            : done.hop().from(),
                                    backup,
                                    r.plan().sharedBackupNode(done.hop()).orElse(node)));
                }
            }
        }
        return saved;
    }

    /** The backups of nodes that did not answer when their rollout was planned. Their data is older than the backup's time. */
    public static Set<RollbackSource.Backup> staleBackups(CoordinatorState all, String cluster) {
        return all.rolloutsOf(cluster)
                .flatMap(r -> new RolloutHistory(r)
                        .backups(r.plan().hops().get(0)).entrySet().stream()
                                .filter(e -> r.plan().basis().containsKey(PlanBasis.stopped(e.getKey())))
                                .map(Map.Entry::getValue))
                .collect(Collectors.toSet());
    }

    /** Whether the rollout can be rolled back from its current state to its start. */
    public static Reversibility fromHere(RolloutState state, MissedHazards missed) {
        if (state.plan().reload().isPresent() && state.plan().rollbackOf().isEmpty()) {
            return loaded(state).isEmpty()
                            || ReloadRollbackPlanner.obstacle(state.plan()).isEmpty()
                    ? Reversibility.REVERSIBLE
                    : Reversibility.IRREVERSIBLE;
        }
        if (state.plan().operation().oneWay().isPresent() || state.plan().rejoins()) {
            return Reversibility.IRREVERSIBLE;
        }
        return state.plan().operation().keepsReleaseAndData()
                ? Reversibility.REVERSIBLE
                : RolloutSummary.verdict(state.plan(), new RolloutHistory(state).hops(missed))
                        .reversibility();
    }

    /**
     * A rollout's {@link Reversibility}, and the sentence that explains it to an operator.
     *
     * @param plannable whether it has ended, and nothing in the history keeps a plan from rolling it back
     */
    public record Outlook(Reversibility reversibility, String sentence, boolean plannable) {
        private Outlook(Reversibility reversibility, String sentence) {
            this(reversibility, sentence, false);
        }

        private static Outlook impossible(String sentence) {
            return new Outlook(Reversibility.IRREVERSIBLE, sentence);
        }
    }

    /** What the history says about rolling it back. Only the planner knows whether the cluster allows that now. */
    public static Outlook outlook(CoordinatorState all, RolloutState state, MissedHazards missed) {
        if (!state.status().ended()
                || state.plan().operation().oneWay().isPresent()
                || state.plan().operation().keepsReleaseAndData()
                || state.plan().operation() instanceof Operation.Restore) {
            Reversibility reversibility = fromHere(state, missed);
            boolean reloaded =
                    state.plan().rollbackOf().isEmpty() && !loaded(state).isEmpty();
            boolean undoable = state.status().ended() && reloaded && reversibility == Reversibility.REVERSIBLE;
            return new RollbackChain(all, state)
                    .rolledBackBy()
                    .map(undo -> new Outlook(reversibility, "done by rollout " + undo))
                    .orElseGet(() -> new Outlook(reversibility, sentence(state, missed), undoable));
        }
        if (returned(state)) {
            return new Outlook(Reversibility.REVERSIBLE, NOT_NEEDED);
        }
        Optional<String> rolledBackBy = new RollbackChain(all, state).rolledBackBy();
        if (rolledBackBy.isPresent()) {
            return new Outlook(fromHere(state, missed), "done by rollout " + rolledBackBy.get());
        }
        RolloutSummary past = of(all, state, missed);
        Optional<PlanResult.Refused> tooOld = RollbackPlanner.tooOld(past);
        if (tooOld.isPresent() && !past.finalized()) {
            return new Outlook(
                    fromHere(state, missed), "not possible now: " + tooOld.get().cause());
        }
        String cluster = state.plan().cluster();
        if (all.inventory()
                .cluster(cluster)
                .filter(c -> DataRecords.of(all, cluster).contradicted(c.nodeNames()))
                .isPresent()) {
            return new Outlook(
                    fromHere(state, missed).and(Reversibility.WITH_RESTORE),
                    "unknown, because the data may have changed without Rota; see 'rota doctor " + cluster + "'");
        }

        Version from = state.plan().from();
        Optional<Release> release = all.release(state.plan().product(), from);
        Verdict verdict = release.isPresent() ? past.verdict() : RolloutSummary.verdict(state.plan(), past.hops());
        if (!verdict.possible()) {
            return Outlook.impossible(describe(state, past.hops(), verdict, missed));
        }
        boolean unchanged = verdict.reversibility() == Reversibility.REVERSIBLE
                && past.hops().stream().allMatch(done -> done.changed().isEmpty());
        if (unchanged && past.departed().isEmpty()) {
            return new Outlook(Reversibility.REVERSIBLE, NOT_NEEDED);
        }
        String statement = unchanged
                ? "possible, but only needed if a node is still outside the cluster"
                : describe(state, past.hops(), verdict, missed);
        return new Outlook(
                verdict.reversibility(),
                statement
                        + (release.isEmpty()
                                ? "; it needs " + from + " on the nodes' disks or added to the catalogue"
                                : ""),
                true);
    }

    /** Whether it can be rolled back, judging by the rollout alone. */
    public static String sentence(RolloutState state, MissedHazards missed) {
        return switch (state.plan().operation().kind()) {
            case UPGRADE, ROLLBACK, RESTORE -> releaseAndData(state, missed);
            case RELOAD -> reload(state);
            case PATCH -> "not possible: updated packages are not downgraded; the product's release is unchanged";
            case RECONFIGURE ->
                state.status().ended()
                        ? (state.facts().upgraded().isEmpty()
                                ? ""
                                : state.plan().returnsToLastGood()
                                        ? "not automatic: copy the replaced files into place, and reconfigure again"
                                        : "possible until the files change again: '"
                                                + state.plan().undoCommand(state.id()) + "'")
                        : state.plan()
                                .reconfiguration()
                                .flatMap(r -> r.rollbackObstacle(state.plan().mode()))
                                .map(why -> "not possible: " + why)
                                .orElse("possible for a node that fails, if it has a last good copy");
            case RESTART, BACKUP, REPAIR -> "not needed: the rollout installs nothing";
            case FINALIZE -> "not possible: finalization cannot be undone";
            case SELF_UPGRADE -> "not possible: " + Operation.SelfUpgrade.ONE_WAY;
        };
    }

    private static String releaseAndData(RolloutState state, MissedHazards missed) {
        if (state.plan().rejoins()) {
            return "not possible: the nodes get the data of the cluster, and 'rota nodes backups' lists the copies of their own";
        }
        if (state.plan().operation() instanceof Operation.Restore restore) {
            String node = restore.node();
            return switch (fromHere(state, missed)) {
                case REVERSIBLE -> "possible: nothing has been restored yet";
                case WITH_RESTORE ->
                    "possible: 'rota nodes restore " + node + " --backup " + state.id()
                            + ".1' restores the previous data";
                case IRREVERSIBLE -> "not possible: the previous data was not backed up";
            };
        }
        List<RolloutSummary.Done> hops = new RolloutHistory(state).hops(missed);
        return returned(state) ? NOT_NEEDED : describe(state, hops, RolloutSummary.verdict(state.plan(), hops), missed);
    }

    /** Whether the rollout has ended by rolling back every node that it changed. */
    private static boolean returned(RolloutState state) {
        return state.status() instanceof RolloutStatus.RolledBack
                && new RolloutHistory(state)
                        .hops(MissedHazards.NONE).stream()
                                .allMatch(done -> done.changed().isEmpty());
    }

    private static String describe(
            RolloutState state, List<RolloutSummary.Done> hops, Verdict verdict, MissedHazards missed) {
        return missed.doubt(state)
                .filter(f -> hops.stream().anyMatch(done -> done.progress().touchedData()))
                .map(f -> verdict.reversibility() == Reversibility.REVERSIBLE
                        ? "unproven: " + f.sentence()
                        : verdict.code() == RefusalCode.NO_BACKUP
                                ? "not possible with the current data: " + f.sentence()
                                : possibility(state, hops, verdict, missed) + "; " + f.sentence())
                .orElseGet(() -> possibility(state, hops, verdict, missed));
    }

    /** The weakest evidence that the old release can use the data; empty if no node has started with another release. */
    public static Optional<String> evidence(RolloutState state, MissedHazards missed) {
        return evidence(state, new RolloutHistory(state).hops(missed), missed);
    }

    private static Optional<String> evidence(RolloutState state, List<RolloutSummary.Done> hops, MissedHazards missed) {
        return hops.stream()
                .filter(done -> done.phases().contains(Phase.START))
                .map(done -> missed.rollbackEvidence(state.plan(), done.hop()))
                .max(Comparator.naturalOrder())
                .map(PlanEvidence.Source::label);
    }

    private static String possibility(
            RolloutState state, List<RolloutSummary.Done> hops, Verdict verdict, MissedHazards missed) {
        String from = state.plan().from().toString();
        String limit =
                hops.stream().anyMatch(d -> d.hop().rollbackPath().needsMix()) ? ", while a member keeps " + from : "";
        List<String> unrestored = DataInventory.unrestored(state.plan());
        return switch (verdict.reversibility()) {
            case REVERSIBLE ->
                evidence(state, hops, missed)
                        .map(source -> "possible without a restore" + limit + "; " + RollbackClaim.of(source, from))
                        .orElse("possible: no node has started with another release yet");
            case WITH_RESTORE ->
                (unrestored.isEmpty() ? "possible" : "only in part, without " + String.join(", ", unrestored) + ", and")
                        + " if the backups are intact"
                        + hops.stream()
                                .flatMap(d -> d.backups().values().stream())
                                .map(RollbackSource.Backup::at)
                                .min(Comparator.naturalOrder())
                                .map(at -> " (the oldest is from " + Instant.ofEpochSecond(at.getEpochSecond())
                                        + "; see 'rota nodes backups')")
                                .orElse("")
                        + ": restoring them loses the data written since";
            case IRREVERSIBLE -> "not possible: " + verdict.why();
        };
    }

    private static String reload(RolloutState state) {
        String id = state.id();
        if (state.plan().rollbackOf().isPresent()) {
            return "possible: reload the files of rollout "
                    + state.plan().rollbackOf().get();
        }
        if (loaded(state).isEmpty()) {
            return "possible: no node's modules have changed";
        }
        return ReloadRollbackPlanner.obstacle(state.plan())
                .map(why -> "not possible with Rota: " + why)
                .orElseGet(() -> "possible: '" + state.plan().undoCommand(id)
                        + "' reloads the previous modules; each node keeps them in reloads/" + id);
    }

    private List<RolloutSummary.Done> hops(MissedHazards missed) {
        List<RolloutSummary.Done> all = new ArrayList<>();
        int number = 0;
        for (PlannedHop hop : state.plan().hops()) {
            number++;
            if (hop.firstBatch() <= state.batch()) {
                all.add(new RolloutSummary.Done(
                        state.id() + "." + number,
                        missed.corrected(state.plan(), hop),
                        phases(hop),
                        started(hop),
                        backups(hop),
                        manualSteps(hop),
                        begun(hop, HopProgress.CHANGES),
                        begun(hop, HopProgress.TAKES_OUT),
                        missed.converts(state, hop) || halfMigrated(hop)));
            }
        }
        return all;
    }

    /** A recipe that lets the old release read migrated data says nothing about a migration that broke off, so a backup is preferred. */
    private boolean halfMigrated(PlannedHop hop) {
        Set<Phase> own =
                hop.rollbackPath().steps().stream().map(Plan.PlannedStep::phase).collect(Collectors.toSet());
        SortedMap<String, StepReport.Outcome> last = new TreeMap<>();
        ended(hop)
                .filter(r -> r.phase() == Phase.MIGRATE && r.outcome() != StepReport.Outcome.REFUSED)
                .forEach(r -> last.put(r.node(), r.outcome()));
        return hop.mode() == Mode.FULL_STOP
                && own.contains(Phase.RESTORE)
                && !own.contains(Phase.MIGRATE)
                && !backups(hop).isEmpty()
                && last.values().stream().anyMatch(outcome -> outcome != StepReport.Outcome.DONE);
    }

    private Stream<StepRecord> ended(PlannedHop hop) {
        int end = state.plan().endOf(hop);
        return state.history().stream()
                .filter(r -> r.gate().isEmpty() && r.batch() >= hop.firstBatch() && r.batch() < end);
    }

    /** Includes failed and running phases, which may also have had an effect. */
    private Set<Phase> phases(PlannedHop hop) {
        Set<Phase> phases = EnumSet.noneOf(Phase.class);
        ended(hop).filter(r -> r.outcome() != StepReport.Outcome.REFUSED).forEach(r -> phases.add(r.phase()));
        if (state.hop().equals(hop)) {
            state.nodes().values().forEach(n -> {
                if (n instanceof NodeState.Working w) {
                    phases.add(w.phase());
                } else if (n instanceof NodeState.Stuck s && s.gate().isEmpty()) {
                    phases.add(s.phase());
                }
            });
        }
        return phases;
    }

    /** The nodes that have begun one of these phases, and were not rolled back. */
    private Set<String> begun(PlannedHop hop, List<Phase> phases) {
        Set<String> changed = new TreeSet<>();
        ended(hop)
                .filter(r -> r.outcome() != StepReport.Outcome.REFUSED && !r.back() && phases.contains(r.phase()))
                .forEach(r -> changed.add(r.node()));
        if (state.hop().equals(hop)) {
            state.nodes().forEach((node, n) -> {
                if ((n instanceof NodeState.Working w && phases.contains(w.phase()))
                        || (n instanceof NodeState.Stuck s && s.gate().isEmpty() && phases.contains(s.phase()))) {
                    changed.add(node);
                }
            });
            changed.removeIf(node -> state.rollbacks().containsKey(node)
                    && state.facts().verified().contains(node));
        }
        return changed;
    }

    private List<String> started(PlannedHop hop) {
        return ended(hop)
                .filter(r -> r.phase() == Phase.START && r.outcome() == StepReport.Outcome.DONE)
                .map(StepRecord::node)
                .distinct()
                .toList();
    }

    private SortedMap<String, RollbackSource.Backup> backups(PlannedHop hop) {
        SortedMap<String, RollbackSource.Backup> all = new TreeMap<>();
        ended(hop)
                .filter(StepRecord::madeBackup)
                .forEach(r -> r.backup()
                        .ifPresent(b -> all.put(
                                r.node(),
                                new RollbackSource.Backup(b.sha256(), state.timeOfBackup(r), b.sizeBytes()))));
        return all;
    }

    /** The manual steps confirmed after the hop's first change. Earlier ones are omitted, because the old release has run with them. */
    private List<ManualStep> manualSteps(PlannedHop hop) {
        int end = state.plan().endOf(hop);
        Optional<Integer> changed = ended(hop)
                .filter(r -> r.phase() == Phase.STOP || r.phase() == Phase.INSTALL)
                .map(StepRecord::batch)
                .findFirst();
        return Stream.concat(state.plan().evidence().manual().stream(), state.added().stream())
                .filter(m -> state.facts().confirmed().contains(m.id()))
                .filter(m -> m.beforeBatch() <= end
                        && changed.filter(b -> m.beforeBatch() > b).isPresent())
                .toList();
    }
}

package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.data.RecordedBackup;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.upgrade.RollbackPaths;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans {@code --from-backups}: a full stop that installs the release from before a rollout and restores the recorded backups of that
 * release. It needs only the agents, so it works regardless of the products' state and of later rollouts.
 */
public final class BackupRollbackPlanner {
    private static final String REASON = "the operator asked to restore the backups, so all nodes stop";

    private final PlanInputs in;
    private final PlanRequest request;
    private final RolloutSummary past;
    private final Version release;
    private final DataFit fit;
    private final InstalledVersions standing;
    private final RecoveryPlanBuilder builder;
    private final List<String> broken;

    private BackupRollbackPlanner(PlanInputs in, PlanRequest request, RolloutSummary past, DataLossPolicy loss) {
        this.in = in;
        this.request = request;
        this.past = past;
        this.release = past.plan().from();
        this.fit = new DataFit(in.recipe());
        this.broken = in.cluster().nodeNames().stream()
                .filter(node -> in.status(node) != NodeStatus.SERVING)
                .toList();
        SortedMap<String, Version> assumed = new TreeMap<>(in.data().installed());
        in.cluster()
                .nodeNames()
                .forEach(node -> assumed.putIfAbsent(node, past.plan().to()));
        this.standing = new InstalledVersions(in, assumed);
        this.builder = new RecoveryPlanBuilder(in, request, standing, loss, broken);
    }

    /** The plan, or a refusal that says what is missing. */
    public static PlanResult plan(PlanInputs in, PlanRequest request, RolloutSummary past, DataLossPolicy loss) {
        return new BackupRollbackPlanner(in, request, past, loss).plan();
    }

    /** Whether this planner made the plan. Stored plans tell that only by their reason. */
    public static boolean made(Plan plan) {
        return plan.deciding().reasons().stream()
                .anyMatch(reason -> reason.sentence().equals(REASON));
    }

    private PlanResult plan() {
        Optional<Refused> refused = RollbackPlanner.notEnded(past)
                .or(this::unsuitable)
                .or(this::silent)
                .or(builder::unwatched);
        if (refused.isPresent()) {
            return refused.get();
        }
        PreviousRelease previous = new PreviousRelease(in, past.plan(), standing, release);
        SortedMap<String, RecordedBackup> usable = usable();
        // The first backup predates all changes. A later one is better only if the upgrade left the data readable.
        boolean avoidStale = builder.canShrink() && past.verdict().reversibility() == Reversibility.REVERSIBLE;
        // Only in these cases is another node's backup as good as one that was deleted.
        boolean avoidDeleted =
                avoidStale || !builder.canShrink() || past.plan().hops().get(0).mode() == Mode.FULL_STOP;
        Optional<RecordedBackup> first = usable.values().stream()
                .filter(b -> b.holder() || !new RollbackData(in, past.plan()).needsHolder())
                .min(Comparator.comparing((RecordedBackup b) -> avoidDeleted && deleted(b))
                        .thenComparing(b -> avoidStale && in.staleBackups().contains(b.file()))
                        .thenComparing(b -> !b.holder())
                        .thenComparing(b -> b.file().at()));
        if (first.isEmpty()) {
            return new Refused(
                    RefusalCode.NO_BACKUP,
                    "no node of " + in.cluster().name() + " has a verified backup of "
                            + (usable.isEmpty() ? "" : "the shared data of ") + release + " from rollout " + past.id(),
                    "'rota nodes backups' lists the backups");
        }
        // The others depend on the first backup only if they join its node or use its database.
        boolean sourceFirst =
                builder.canShrink() || in.recipe().installation().sql().isPresent();
        String firstUp = in.cluster().nodeNames().stream()
                .filter(node -> !sourceFirst && NodeStatus.isMaster(node, in.observations()))
                .findFirst()
                .orElse(first.get().node());
        List<String> others = in.cluster().nodeNames().stream()
                .filter(node -> !node.equals(firstUp))
                .sorted(Comparator.comparing((String node) -> !broken.contains(node))
                        .thenComparing(node -> NodeStatus.isMaster(node, in.observations())))
                .toList();
        boolean intact = broken.isEmpty()
                && MembershipCheck.disagreements(in.cluster(), in.observations())
                        .isEmpty();
        // Nodes that join get their data from the first one. They leave as usual if they can; under `shrink` they start
        // without leaving.
        boolean byJoining =
                builder.canShrink() && (intact || in.recipe().upgrades().fullStop() == UpgradeRules.FullStop.SHRINK);
        if (byJoining) {
            usable.keySet().retainAll(Set.of(firstUp));
        }
        usable.values()
                .removeIf(b -> deleted(b) && !b.equals(first.get()) && !builder.canShrink() && hasOldData(b.node()));
        List<RecordedBackup> deleted =
                usable.values().stream().filter(this::deleted).toList();
        if (!deleted.isEmpty()) {
            String hop = deleted.get(0).hop();
            return RollbackData.backupsDeleted(
                    in,
                    hop,
                    deleted.stream()
                            .filter(b -> b.hop().equals(hop))
                            .map(RecordedBackup::node)
                            .toList(),
                    release);
        }
        List<String> uncovered = others.stream()
                .filter(node -> !byJoining && !usable.containsKey(node) && (builder.canShrink() || !keepsOwnData(node)))
                .toList();
        refused = previous.missing()
                .or(() -> intact ? builder.backupNeeded() : Optional.empty())
                .or(() -> uncovered.isEmpty() ? Optional.empty() : Optional.of(withoutBackup(uncovered)));
        if (refused.isPresent()) {
            return refused.get();
        }
        SortedMap<String, RollbackSource.Backup> restored = new TreeMap<>();
        usable.forEach((node, backup) -> restored.put(node, backup.file()));
        RollbackSource source = new RollbackSource(
                past.id(), past.id() + ".1", restored, builder.canShrink() && !intact ? others : List.of());
        List<PlannedHop> hops = List.of(hop(source, previous));
        List<Plan.Batch> batches = builder.layout(
                Mode.FULL_STOP,
                Stream.concat(others.stream(), Stream.of(firstUp)).toList(),
                source,
                in.cluster().nodes().stream()
                        .filter(n -> !intact
                                || standing.version(n).equals(release)
                                || past.drained().contains(n.name()))
                        .map(Inventory.Node::name)
                        .toList(),
                Set.of(),
                previous.source(),
                Optional.empty());
        return builder.refused(hops, "rolling back rollout " + past.id())
                .<PlanResult>map(r -> r)
                .orElseGet(() -> new Planned(
                        builder.whole(new Operation.Rollback(past.id()), hops, batches, List.of(), Turns.PLAIN)));
    }

    /** Nodes that still serve the release may have the only current data, so their removal is not advised. */
    private Refused withoutBackup(List<String> nodes) {
        List<String> serving = nodes.stream()
                .filter(node -> !broken.contains(node)
                        && Optional.ofNullable(in.observations().get(node))
                                .flatMap(NodeObservation::version)
                                .equals(Optional.of(release)))
                .toList();
        return serving.isEmpty()
                ? RollbackData.withoutBackup(nodes, release)
                : new Refused(
                        RefusalCode.NO_BACKUP,
                        "there is no backup of " + NameLists.text(serving) + ", where " + release + " still serves");
    }

    private Optional<Refused> unsuitable() {
        OperationKind kind = past.plan().operation().kind();
        if (kind != OperationKind.UPGRADE && kind != OperationKind.ROLLBACK) {
            return Optional.of(new Refused(
                    RefusalCode.NOTHING_TO_TAKE_BACK,
                    "rollout " + past.id() + " installed no release",
                    "'rota nodes restore NODE' restores a backup under the installed one"));
        }
        if (request.options().canaries().any() || request.options().mode().equals(Optional.of(Mode.SOFT))) {
            return Optional.of(new Refused(
                    RefusalCode.SOFT_FORBIDDEN,
                    "restoring backups needs a full stop",
                    "plan without --mode soft and --canary"));
        }
        return in.recipe().rollback().containsKey(Phase.RESTORE)
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.NO_WAY_BACK,
                        "the recipe " + in.recipe().name()
                                + " does not define how to restore a backup (rollback: restore)."
                                + " 'rota nodes backups' shows the backups",
                        "restore them with the product's own procedure"));
    }

    private Optional<Refused> silent() {
        return in.cluster().nodeNames().stream()
                .filter(node -> !in.observations().containsKey(node))
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.NODE_SILENT,
                        "the agent of node " + node + " does not answer",
                        "start it, then plan again. If its host is switched off for" + " good, run 'rota nodes remove "
                                + node + "'"));
    }

    /** Each node's backup of sound data of the release: the rollout's own, else the newest from another part of the same upgrade. */
    private SortedMap<String, RecordedBackup> usable() {
        Set<String> present = Set.copyOf(in.cluster().nodeNames());
        boolean latest = in.data().needs(past.id());
        SortedMap<String, RecordedBackup> usable = new TreeMap<>();
        in.data().backups().stream()
                .filter(b -> present.contains(b.node()) && b.release().equals(release) && sound(b))
                .filter(b -> b.rollout().equals(past.id())
                        || (latest && in.data().needs(b.rollout()) && !unchanged(b.node())))
                .forEach(b -> usable.merge(
                        b.node(),
                        b,
                        (earlier, later) -> deleted(later) || (earlier.rollout().equals(past.id()) && !deleted(earlier))
                                ? earlier
                                : later));
        return usable;
    }

    private boolean deleted(RecordedBackup b) {
        return in.deleted(b.node(), b.hop(), b.file());
    }

    private boolean hasOldData(String node) {
        return new RollbackData(in, past.plan()).hasDataOf(node, release);
    }

    /** Whether a node's own data is all that it needs, and is still that of the release. An older backup would only lose writes. */
    private boolean unchanged(String node) {
        return !fit.sharesData()
                && !builder.canShrink()
                && in.data().node(node).equals(Optional.of(DataState.of(release)));
    }

    /** Whether a backup's data fits the release. In a soft hop, later backups contain the first node's changes to the shared store. */
    private boolean sound(RecordedBackup b) {
        Optional<DataState> shared = Optional.of(b.shared()).filter(state -> fit.coversShared(b));
        return shared.filter(s -> s.unfinished().isPresent()
                                || (s.version().compareTo(release) > 0
                                        && !(b.holder() && b.rollout().equals(firstAttempt()))))
                        .isEmpty()
                && fit.misfit(shared, Optional.of(b.own()), b.node(), release).isEmpty();
    }

    /**
     * The first attempt at the upgrade. Its backups may have a newer format than the release, after an earlier rollback that kept the data.
     */
    private String firstAttempt() {
        return in.data().needs(past.id())
                ? in.data().needed().stream().findFirst().orElse(past.id())
                : past.id();
    }

    private boolean keepsOwnData(String node) {
        // A machine that was replaced or added has no record; what it runs proves its data.
        return in.data()
                .node(node)
                .or(() -> Optional.ofNullable(in.observations().get(node))
                        .flatMap(NodeObservation::version)
                        .filter(release::equals)
                        .map(DataState::of))
                .filter(own -> own.version().compareTo(release) <= 0
                        || in.recipe().downgradeAllowed(own.version(), release)
                        || (in.recipe().clustering().dataShared()
                                && in.data().backups().stream()
                                        .anyMatch(b -> b.node().equals(node)
                                                && b.release().equals(release))))
                .isPresent();
    }

    private PlannedHop hop(RollbackSource source, PreviousRelease previous) {
        Version from = in.cluster().nodes().stream()
                .map(standing::version)
                .filter(v -> !v.equals(release))
                .max(Comparator.naturalOrder())
                .orElse(past.plan().to());
        return new PlannedHop(
                in.spelling(from),
                in.spelling(release),
                0,
                Mode.FULL_STOP,
                builder.strategy(source),
                List.of(new Reason(Reason.Code.OPERATOR_CHOICE, REASON, true)),
                List.of(),
                release.compareTo(from) < 0,
                previous.artifact(),
                builder.undo(source.restored()),
                new RollbackPath(
                        RollbackPaths.steps(in.recipe(), builder.estimates()),
                        in.release(from).map(Release::artifact),
                        false),
                Optional.of(source));
    }
}

package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.notes.sql.Database;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.upgrade.RollbackPaths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plans the restore of one node's backup under the installed release. Uses a full stop because the data may be shared;
 * nodes that join each other all receive the restored data. Returns a plan or an actionable refusal.
 */
public final class RestorePlanner {
    private final PlanInputs in;
    private final Restoring what;
    private final String node;
    private final InstalledVersions standing;
    private final RecoveryPlanBuilder planBuilder;

    private RestorePlanner(PlanInputs in, PlanRequest request, Restoring what, DataLossPolicy loss) {
        this.in = in;
        this.what = what;
        this.node = what.node();
        this.standing = new InstalledVersions(in, what.left());
        this.planBuilder = new RecoveryPlanBuilder(in, request, standing, loss);
    }

    /**
     * The backup to restore, and what is known about the node.
     *
     * @param backup the hop that names the backup; empty for the newest of the installed release
     * @param saved all backups of the node that rollouts have made, newest first
     * @param left the release that the cluster's last rollout left on each node, where known
     */
    public record Restoring(String node, String backup, List<SavedBackup> saved, Map<String, Version> left) {
        public Restoring {
            saved = List.copyOf(saved);
            left = Map.copyOf(left);
        }
    }

    /**
     * Plans the restore.
     *
     * @param loss unless it accepts losing the writes since the backup, only a dry run shows the plan
     */
    public static PlanResult plan(PlanInputs in, PlanRequest request, Restoring what, DataLossPolicy loss) {
        return new RestorePlanner(in, request, what, loss).plan();
    }

    private PlanResult plan() {
        Optional<Refused> refused = noWay().or(standing::notReady)
                .or(planBuilder::unwatched)
                .or(planBuilder::backupNeeded)
                .or(this::mixed);
        if (refused.isPresent()) {
            return refused.get();
        }
        Version version = standing.version(member());
        Optional<SavedBackup> chosen = what.saved().stream()
                .filter(s -> what.backup().isEmpty()
                        ? s.version().equals(version)
                        : s.hop().equals(what.backup()))
                .findFirst();

        if (chosen.isEmpty() || !chosen.get().version().equals(version)) {
            return chosen.map(s -> ofAnother(s, version))
                    .orElseGet(() -> new Refused(RefusalCode.NO_BACKUP, none(what)));
        }
        if (in.deleted(node, chosen.get().hop(), chosen.get().backup())) {
            return RollbackData.backupsDeleted(in, chosen.get().hop(), List.of(node), version);
        }
        if (!chosen.get().sharedNode().equals(node) && usesSql()) {
            return new Refused(
                    RefusalCode.NO_BACKUP,
                    "backup " + chosen.get().hop() + " of " + node + " has no SQL dump",
                    "use 'rota nodes restore "
                            + chosen.get().sharedNode() + " --backup "
                            + chosen.get().hop() + "'");
        }
        PlannedHop hop = hop(chosen.get(), version);
        return planBuilder
                .refused(List.of(hop), "restoring backup " + chosen.get().hop() + " of " + node)
                .<PlanResult>map(r -> r)
                .orElseGet(() -> new Planned(planBuilder.whole(
                        new Operation.Restore(node, chosen.get().hop()),
                        List.of(hop),
                        batches(hop),
                        List.of(),
                        Turns.PLAIN)));
    }

    private boolean usesSql() {
        return in.recipe().installation().sql().isPresent()
                && !Database.named(in.survey().detected().getOrDefault(FactValues.STORAGE, ""))
                        .isEmpty();
    }

    private Optional<Refused> noWay() {
        return in.recipe().rollback().containsKey(Phase.RESTORE)
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.NO_WAY_BACK,
                        "the recipe " + in.recipe().name() + " does not define how to restore a backup (rollback:"
                                + " restore). 'rota nodes backups " + node
                                + "' shows its location",
                        "restore it with the product's own procedure"));
    }

    /** Refuses mixed versions, because all nodes are stopped and then verified against one release. */
    private Optional<Refused> mixed() {
        TreeSet<Version> versions =
                in.cluster().nodes().stream().map(standing::version).collect(Collectors.toCollection(TreeSet::new));
        return versions.size() > 1
                ? Optional.of(new Refused(
                        RefusalCode.MIXED_VERSIONS,
                        "the nodes of " + in.cluster().name() + " have different versions " + versions,
                        "bring them to one version first, then plan again"))
                : Optional.empty();
    }

    private Refused ofAnother(SavedBackup s, Version version) {
        return new Refused(
                RefusalCode.BACKUP_OF_OTHER_RELEASE,
                "backup " + s.hop() + " of " + node + " is from version " + s.version() + ", and the installed "
                        + version + " may not run on it",
                "see 'rota rollback " + in.cluster().name() + "'");
    }

    /** Explains that there is no backup to restore. */
    public static String none(Restoring what) {
        String known = what.saved().stream()
                .map(s -> s.hop() + " (" + s.version() + ", " + s.backup().at() + ")")
                .collect(Collectors.joining(", "));
        return "no rollout has made a verified backup"
                + (what.backup().isEmpty()
                        ? " of " + what.node() + " with the installed release"
                        : " " + what.backup() + " of " + what.node()
                                + " (a backup of partly changed data does not count)")
                + (known.isEmpty() ? "; the node has no backups" : "; known backups: " + known);
    }

    private Inventory.Node member() {
        return in.cluster().nodes().stream()
                .filter(n -> n.name().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private PlannedHop hop(SavedBackup s, Version version) {
        Optional<Release.ArtifactRef> artifact = in.release(version).map(Release::artifact);
        SortedMap<String, RollbackSource.Backup> restored = new TreeMap<>(Map.of(node, s.backup()));
        RollbackSource rolledBack = new RollbackSource(s.rollout(), s.hop(), restored);
        return new PlannedHop(
                version,
                version,
                0,
                Mode.FULL_STOP,
                planBuilder.strategy(rolledBack),
                List.of(new Reason(
                        Reason.Code.TAKES_BACK,
                        "all nodes must be stopped while backup " + s.hop() + " is restored on " + node,
                        true)),
                List.of(),
                false,
                artifact.orElse(Release.ArtifactRef.NONE),
                planBuilder.undo(restored),
                new RollbackPath(RollbackPaths.steps(in.recipe(), planBuilder.estimates()), artifact, false),
                Optional.of(rolledBack));
    }

    /** The restored node starts first. Nodes that do not serve stop first. */
    private List<Plan.Batch> batches(PlannedHop hop) {
        List<String> order = new ArrayList<>(in.cluster().nodes().stream()
                .map(Inventory.Node::name)
                .filter(n -> !n.equals(node))
                .sorted(Comparator.comparing((String n) -> NodeStatus.isMaster(n, in.observations()))
                        .thenComparing(this::healthy))
                .toList());
        order.add(node);
        return planBuilder.layout(
                Mode.FULL_STOP,
                order,
                hop.rollbackOf().orElseThrow(),
                List.of(),
                Set.of(),
                RollbackLayout.Source.INSTALLED,
                Optional.empty());
    }

    private boolean healthy(String other) {
        return Optional.ofNullable(in.observations().get(other))
                .map(NodeObservation::healthy)
                .orElse(false);
    }
}

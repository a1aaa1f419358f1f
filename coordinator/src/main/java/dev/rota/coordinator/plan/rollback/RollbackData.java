package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a rollback must do to the data of the cluster's present nodes: which backups to restore and which migrations to revert. */
record RollbackData(PlanInputs in, Plan undone) {
    /**
     * The backups to restore. If nodes do not join, each node whose data has changed needs its own. If they join, the backup with the
     * shared data is enough. Without that one, a full stop uses the backup of the node that starts first, and a soft hop uses the oldest,
     * which predates all changes.
     */
    SortedMap<String, RollbackSource.Backup> restored(RolloutSummary.Done done, List<String> order, boolean joins) {
        SortedMap<String, RollbackSource.Backup> there = present(done);
        if (!joins) {
            there.keySet().retainAll(RollbackFeasibility.of(undone, done.hop()).restoredNodes(done.progress()));
            return there;
        }
        List<String> deleted = deleted(done.id(), there);
        if (done.hop().mode() == Mode.FULL_STOP && !needsHolder() && deleted.size() < there.size()) {
            deleted.forEach(there::remove);
        }
        Optional<String> node = undone.sharedBackupNode(done.hop())
                .filter(there::containsKey)
                .or(() -> done.hop().mode() == Mode.FULL_STOP
                        ? order.stream().filter(there::containsKey).reduce((a, b) -> b)
                        : there.entrySet().stream()
                                .min(Map.Entry.comparingByValue(Comparator.comparing(RollbackSource.Backup::at)))
                                .map(Map.Entry::getKey));
        there.keySet().retainAll(node.stream().toList());
        return there;
    }

    /** The nodes that no longer have these backups of a hop. */
    List<String> deleted(String hop, SortedMap<String, RollbackSource.Backup> backups) {
        return backups.entrySet().stream()
                .filter(e -> in.deleted(e.getKey(), hop, e.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a node's own data is recorded to be sound data of the release. */
    boolean hasDataOf(String node, Version release) {
        return in.data()
                .node(node)
                .filter(own -> own.version().equals(release) && own.unfinished().isEmpty())
                .isPresent();
    }

    /** Whether a node still or again has the old release's data, and its backup has nothing that the others need. */
    boolean needsNoRestore(RolloutSummary.Done done, String node) {
        return hasDataOf(node, done.hop().from())
                && !(needsHolder() && undone.sharedBackupNode(done.hop()).equals(Optional.of(node)));
    }

    /** Refuses a plan that needs backups which the nodes no longer have. */
    static Refused backupsDeleted(PlanInputs in, String hop, List<String> nodes, Version release) {
        boolean damaged = nodes.stream()
                .flatMap(node -> Stream.ofNullable(in.observations().get(node)))
                .flatMap(seen -> seen.survey().flatMap(Survey::backups).stream())
                .anyMatch(backups -> backups.damaged().contains(hop));
        Optional<String> reverted = nodes.stream()
                .filter(node -> !BatchLayout.joins(in.recipe())
                        && !new DataFit(in.recipe()).sharesData()
                        && Optional.ofNullable(in.observations().get(node))
                                .flatMap(NodeObservation::version)
                                .equals(Optional.of(release))
                        && in.data()
                                .node(node)
                                .filter(own -> own.version().compareTo(release) > 0)
                                .isPresent())
                .findFirst();
        return new Refused(
                RefusalCode.NO_BACKUP,
                "backup " + hop + (damaged ? " is damaged or missing on " : " is no longer on ")
                        + NameLists.text(nodes),
                "'rota nodes backups' lists what is left. If you have a copy, put the archive and its"
                        + " .sha256 file into backups/" + hop + "/" + (nodes.size() == 1 ? nodes.get(0) : "NODE")
                        + " in the agent's data directory"
                        + reverted.map(node -> ". If " + node + " already has the data of " + release
                                        + ", as after a return to a snapshot, run 'rota nodes accept " + node
                                        + " --restored --reason TEXT'")
                                .orElse(""));
    }

    /** The hop's backups on nodes that are still in the cluster. */
    SortedMap<String, RollbackSource.Backup> present(RolloutSummary.Done done) {
        SortedMap<String, RollbackSource.Backup> there = new TreeMap<>(done.backups());
        there.keySet().retainAll(Set.copyOf(in.cluster().nodeNames()));
        return there;
    }

    /** Why these backups do not return all data of the present nodes to the old release. */
    Optional<Refused> uncovered(RolloutSummary.Done done, Set<String> restored, boolean joins) {
        Optional<String> holder = undone.sharedBackupNode(done.hop()).filter(node -> !restored.contains(node));
        if (restored.isEmpty() || (holder.isPresent() && needsHolder())) {
            return Optional.of(new Refused(
                    RefusalCode.NO_BACKUP,
                    "the backup of " + (restored.isEmpty() ? "the data" : "the shared data") + " is gone"
                            + holder.map(node -> " with " + node).orElse("")
                            + ". If its machine and backups still exist, run 'rota nodes add "
                            + in.cluster().name()
                            + " " + holder.orElse("NODE") + "', then plan again"));
        }
        Set<String> known = undone.members().stream().map(Plan.Member::node).collect(Collectors.toSet());
        List<String> added = in.cluster().nodes().stream()
                .map(Inventory.Node::name)
                .filter(node -> !joins
                        && !restored.contains(node)
                        && (!known.contains(node) || in.data().node(node).isEmpty())
                        && !hasRelease(node, done.hop().from()))
                .toList();
        return added.isEmpty()
                ? Optional.empty()
                : Optional.of(withoutBackup(added, done.hop().from()));
    }

    /** Why these nodes must not start the old release in a full stop: in a soft rollback they would get its data from their peers. */
    Optional<Refused> withoutPeers(RolloutSummary.Done done, List<String> nodes) {
        PlannedHop hop = done.hop();
        List<String> newer = nodes.stream()
                .filter(node -> in.data()
                        .node(node)
                        .map(own -> own.version().compareTo(hop.from()) > 0)
                        .orElseGet(() -> hasRelease(node, hop.to())))
                .toList();
        return newer.isEmpty()
                        || !BatchLayout.joins(in.recipe())
                        || hop.rollbackPath().readsNewerData()
                        || hop.rollbackPath().whileMixed()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.DATA_UNFIT,
                        "a full stop would start " + hop.from() + " on the data that " + hop.to()
                                + " has written on " + NameLists.text(newer)
                                + ", and the recipe does not say that it can read that (downgrade: true). A soft rollback keeps the data",
                        "it needs two serving nodes"));
    }

    /** Refuses a rollback that needs mixed versions, if the nodes do not show them. An old node that is down counts while it has a vote. */
    Optional<Refused> unmixed(RolloutSummary.Done done) {
        PlannedHop hop = done.hop();
        if (!hop.rollbackPath().needsMix() || !done.progress().touchedData()) {
            return Optional.empty();
        }
        List<List<String>> voters = in.observations().values().stream()
                .flatMap(o -> o.voters().stream())
                .toList();
        boolean mixed = undone.members().stream()
                .anyMatch(m -> Optional.ofNullable(in.observations().get(m.node()))
                        .flatMap(NodeObservation::version)
                        .map(running -> running.compareTo(hop.to()) < 0)
                        .orElseGet(() -> !done.changed().contains(m.node())
                                && m.version().compareTo(hop.to()) < 0
                                && !voters.isEmpty()
                                && voters.stream().allMatch(list -> list.contains(m.member()))));
        return mixed
                ? Optional.empty()
                : Optional.of(
                        new Refused(
                                RefusalCode.NO_WAY_BACK,
                                hop.from()
                                        + " can run on the current data only while a member keeps that release, and no node is seen"
                                        + " to. If such a member is only stopped, start it and enough others for a majority, and plan again"));
    }

    private boolean hasRelease(String node, Version release) {
        return Optional.ofNullable(in.observations().get(node))
                .flatMap(NodeObservation::version)
                .or(() -> Optional.ofNullable(in.data().installed().get(node)))
                .or(() -> Optional.ofNullable(in.recorded().get(node)))
                .filter(release::equals)
                .isPresent();
    }

    static Refused withoutBackup(List<String> nodes, Version release) {
        return new Refused(
                RefusalCode.NO_BACKUP,
                "there is no backup of " + NameLists.text(nodes) + " that " + release + " can use",
                "stop the product there, run 'rota nodes remove " + nodes.get(0)
                        + "', and plan again. Afterwards set the node up with " + release + " and add it");
    }

    /** Whether the shared data is in one node's backup only. A recipe that can run SQL has shared data only with an SQL database. */
    boolean needsHolder() {
        String storage = undone.evidence()
                .detected()
                .getOrDefault(FactValues.STORAGE, undone.evidence().assumed().getOrDefault(FactValues.STORAGE, ""));
        boolean withoutSql = in.recipe().installation().sql().isPresent()
                && !storage.isEmpty()
                && !FactValues.matches(FactValues.STORAGE, "sql", storage);
        return new DataFit(in.recipe()).hasHolder() && !withoutSql;
    }

    /** Whether several nodes would revert a migration of shared data, so that the first would change it while the others still use it. */
    boolean revertsUnderOthers(RolloutSummary.Done done) {
        return in.recipe().clustering().dataShared()
                && !new DataFit(in.recipe()).migratesOnce()
                && reverted(done, in.cluster().nodeNames(), Set.of(), false).size() > 1;
    }

    /**
     * The nodes that run the recipe's {@code rollback.migrate}: each whose own data was migrated, or the last one for a migration that ran once.
     *
     * @param staying some node keeps the new release, and needs the shared data as it is
     */
    Set<String> reverted(RolloutSummary.Done done, List<String> order, Set<String> restored, boolean staying) {
        DataFit fit = new DataFit(in.recipe());
        PlannedHop hop = done.hop();
        if (!in.recipe().rollback().containsKey(Phase.MIGRATE) || hop.to().compareTo(hop.from()) < 0) {
            return Set.of();
        }
        if (staying && (fit.migratesOnce() || in.recipe().clustering().dataShared())) {
            return Set.of();
        }
        List<String> candidates = !fit.migratesOnce()
                ? order
                : !restored.isEmpty() ? List.of() : order.subList(order.size() - 1, order.size());
        boolean halfReverted = in.recipe().clustering().dataShared()
                && in.data()
                        .shared()
                        .filter(s -> s.awaits(DataState.Change.REVERT))
                        .isPresent();
        return candidates.stream()
                .filter(node -> !restored.contains(node))
                .filter(node -> halfReverted
                        || fit.migrated(in.data(), node)
                                .map(s -> s.version().compareTo(hop.to()) >= 0
                                        || s.unfinished()
                                                .filter(u -> u.change() != DataState.Change.CATCH_UP
                                                        && (u.target().equals(hop.to())
                                                                || u.source().equals(hop.to())))
                                                .isPresent())
                                .orElseGet(() -> done.phases().contains(Phase.MIGRATE)
                                        && (fit.migratesOnce()
                                                || done.changed().contains(node)
                                                || hasRelease(node, hop.to()))))
                .collect(Collectors.toSet());
    }
}

package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.data.DataEffects;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps each cluster's {@link ClusterData}. It is stored when a rollout starts or ends, from feature level 8. For a cluster without a
 * stored record it is derived from the rollouts in the history, and what they do not prove stays unknown.
 */
public final class DataRecords {
    private DataRecords() {}

    /** The record as of the cluster's last ended rollout, with the machines replaced and the nodes accepted since. */
    public static ClusterData of(CoordinatorState s, String cluster) {
        List<String> nodes =
                s.inventory().cluster(cluster).map(Inventory.Cluster::nodeNames).orElse(List.of());
        ClusterData data =
                Optional.ofNullable(s.clusterFacts().data().get(cluster)).orElseGet(() -> derived(s, cluster));
        SortedMap<String, Version> accepted = new TreeMap<>();
        for (String node : nodes) {
            Optional.ofNullable(s.clusterFacts().recorded().get(node))
                    .filter(r -> !r.reason().isEmpty() && r.at().isAfter(data.at()))
                    .ifPresent(r -> accepted.put(node, r.version()));
        }
        ClusterData present = withoutReplaced(s, data, Instant.MAX);
        return accepted.isEmpty() ? present : present.accepted(accepted, accepted.size() == nodes.size());
    }

    /** The record with the steps that an active rollout has ended so far. */
    public static ClusterData during(CoordinatorState s, RolloutState r) {
        return effects(of(s, r.plan().cluster()), r).result(r.startedAt());
    }

    /** The rollouts whose backups the next rollback may need once this one has done what it has done so far. */
    public static List<String> neededAfter(CoordinatorState s, RolloutState r) {
        String cluster = r.plan().cluster();
        ClusterData data = effects(of(s, cluster), r).result(r.startedAt());
        // Once the last upgrade is rolled back, the one that installed the running release is next.
        Set<Version> earlier = new TreeSet<>(data.installed().values());
        data.target().ifPresent(target -> earlier.remove(target.version()));
        Stream<String> installers = s.rolloutsOf(cluster)
                .filter(past -> past.plan().operation() instanceof Operation.Upgrade
                        && past.plan().hops().stream().anyMatch(hop -> earlier.contains(hop.to())))
                .map(RolloutState::id);
        return Stream.concat(installers, data.needed().stream()).distinct().toList();
    }

    private static ClusterData derived(CoordinatorState s, String cluster) {
        Optional<String> product = s.inventory().cluster(cluster).map(Inventory.Cluster::recipe);
        ClusterData data = ClusterData.UNKNOWN;
        for (RolloutState r : s.inOrder()) {
            if (r.plan().cluster().equals(cluster)
                    && r.status().ended()
                    && product.filter(name -> !name.equals(r.plan().product())).isEmpty()) {
                data = after(withoutReplaced(s, data, r.startedAt()), r);
            }
        }
        return data;
    }

    private static ClusterData withoutReplaced(CoordinatorState s, ClusterData before, Instant until) {
        ClusterData data = before;
        for (Map.Entry<String, InventoryChanges.Replacement> e :
                s.registry().inventory().replaced().entrySet()) {
            Instant at = e.getValue().at();
            if (at.isAfter(before.at()) && !at.isAfter(until)) {
                data = data.without(e.getKey());
            }
        }
        return data;
    }

    /** Stores the record of a cluster that has none yet, so that it no longer depends on the history. */
    static CoordinatorState stored(CoordinatorState s, String cluster) {
        return s.clusterFacts().data().containsKey(cluster) ? s : with(s, cluster, derived(s, cluster));
    }

    /** Stores that an operator has restored the data of these nodes, which belong to one cluster. */
    static CoordinatorState restored(CoordinatorState s, SortedMap<String, RecordedNode> nodes) {
        Inventory.Cluster cluster = s.inventory().clusterOf(nodes.firstKey()).orElseThrow();
        SortedMap<String, Version> running = new TreeMap<>();
        nodes.forEach((node, recorded) -> running.put(node, recorded.version()));
        boolean all = running.size() == cluster.nodes().size();
        return with(s, cluster.name(), of(s, cluster.name()).restored(running, all));
    }

    /** Stores the effects of a rollout that has just ended. */
    static CoordinatorState ended(CoordinatorState s, RolloutState r) {
        String cluster = r.plan().cluster();
        return with(s, cluster, after(of(s, cluster), r));
    }

    public static CoordinatorState with(CoordinatorState s, String cluster, ClusterData data) {
        return s.inventory().cluster(cluster).isEmpty()
                ? s
                : s.withClusterFacts(s.clusterFacts().with(cluster, data));
    }

    private static DataEffects effects(ClusterData before, RolloutState r) {
        DataEffects effects = new DataEffects(before, r.plan(), r.id());
        for (StepRecord step : r.history()) {
            if (step.gate().isEmpty() && !step.undo() && step.outcome() != StepReport.Outcome.REFUSED) {
                boolean done = step.outcome() == StepReport.Outcome.DONE;
                effects.step(step.batch(), step.node(), step.phase(), step.back(), done);
                step.backup()
                        .filter(b -> step.madeBackup())
                        .ifPresent(b -> effects.backup(
                                step.batch(),
                                step.node(),
                                new RollbackSource.Backup(b.sha256(), r.timeOfBackup(step), b.sizeBytes())));
            }
        }
        return effects;
    }

    private static ClusterData after(ClusterData before, RolloutState r) {
        DataEffects effects = effects(before, r);
        unanswered(r, effects);
        boolean finalizedManually = r.plan().operation() instanceof Operation.Finalize
                && !r.skipped().isEmpty();
        if (finalizedManually) {
            effects.step(0, r.skipped().get(0).node(), Phase.FINALIZE, false, true);
        }

        return effects.result(r.status().endedAt().orElseThrow());
    }

    /** Earlier releases left no record of a step that had no result. Its attempt was counted, though. */
    private static void unanswered(RolloutState r, DataEffects effects) {
        for (String node : r.nodes().keySet()) {
            for (Phase phase : Phase.values()) {
                int attempt = r.attempts(node, phase);
                if (attempt > 0
                        && r.historyOf(node).stream()
                                .noneMatch(h -> h.phase() == phase && h.gate().isEmpty() && h.attempt() == attempt)
                        && !r.facts().verified().contains(node)) {
                    effects.step(r.batch(), node, phase, r.rollbacks().containsKey(node), false);
                }
            }
        }
    }
}

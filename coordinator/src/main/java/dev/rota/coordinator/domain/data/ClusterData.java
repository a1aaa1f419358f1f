package dev.rota.coordinator.domain.data;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.RollbackSource;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * What step results prove about a cluster's data. It does not depend on the recipe: every change is recorded both for its node and for the
 * shared store, and {@link DataFit} decides which of the two counts. What is missing is unknown.
 *
 * @param at when it last changed
 * @param installed the release that each node was left with
 * @param backups oldest first
 * @param needed the rollouts whose backups and history the next rollback may need, oldest first
 * @param target of the last upgrade
 * @param finalization of the newest release that needs one
 * @param histories by node, the last difference between its agent's history and the journal, so that each counts only once
 * @param sightings by node, a release that was installed manually while a rollout waited; compared once that rollout has ended
 */
@Value.Builder
public record ClusterData(
        Instant at,
        SortedMap<String, Version> installed,
        SortedMap<String, DataState> nodes,
        Optional<DataState> shared,
        List<RecordedBackup> backups,
        List<String> needed,
        Optional<Target> target,
        Optional<Finalize> finalization,
        SortedMap<String, String> histories,
        SortedMap<String, Version> sightings)
        implements WithClusterData {
    /** The record of a cluster that Rota has not changed. */
    public static final ClusterData UNKNOWN = new ClusterData(
            Instant.EPOCH,
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            new TreeMap<>());

    public ClusterData {
        installed = Collections.unmodifiableSortedMap(new TreeMap<>(installed));
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        backups = List.copyOf(backups);
        needed = List.copyOf(needed);
        sightings = Collections.unmodifiableSortedMap(new TreeMap<>(sightings));
        histories = Collections.unmodifiableSortedMap(new TreeMap<>(histories));
    }

    /** The target release of an upgrade, and whether it may run alongside the previous release. */
    public record Target(Version version, boolean soft, String rollout) {}

    /** The finalize phase of a release, and the rollout that installed the release. */
    public record Finalize(String rollout, Version version, boolean done) {}

    /** The state of a node's own data. */
    public Optional<DataState> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    /** The hop that made the backup which a node restores. An upgrade that was split or repeated has its backups in several rollouts. */
    public String backupHop(RollbackSource source, String node) {
        return backups.stream()
                .filter(b -> b.node().equals(node)
                        && b.file().equals(source.restored().get(node)))
                .map(RecordedBackup::hop)
                .reduce((earlier, later) -> later)
                .orElse(source.hopId());
    }

    /** Whether an observation has made the data of one of these nodes unknown. */
    public boolean contradicted(List<String> members) {
        return Stream.concat(shared.stream(), members.stream().flatMap(n -> node(n).stream()))
                .anyMatch(s -> s.contradiction().isPresent());
    }

    /** The finalize phase that has not completed yet. */
    public Optional<Finalize> pendingFinalize() {
        return finalization.filter(f -> !f.done());
    }

    /** Whether a rollout must stay in the history. */
    public boolean needs(String rollout) {
        return needed.contains(rollout)
                || pendingFinalize().filter(f -> f.rollout().equals(rollout)).isPresent();
    }

    /** Whether some store has an unfinished migration to that release. */
    public boolean awaitsMigration(Version release) {
        return Stream.concat(shared.stream(), nodes.values().stream())
                .flatMap(state -> state.unfinished().stream())
                .anyMatch(u ->
                        u.change() == DataState.Change.MIGRATION && u.target().equals(release));
    }

    /** The highest rollout number in {@link #histories}, each of which begins with its agent's highest and a slash. */
    public long highestRollout() {
        return histories.values().stream()
                .mapToLong(position -> Long.parseLong(position.substring(0, position.indexOf('/'))))
                .max()
                .orElse(0);
    }

    /** Removes the data and backups of a node whose machine is gone. */
    public ClusterData without(String node) {
        SortedMap<String, Version> releases = new TreeMap<>(installed);
        SortedMap<String, DataState> states = new TreeMap<>(nodes);
        releases.remove(node);
        states.remove(node);
        List<RecordedBackup> left =
                backups.stream().filter(b -> !b.node().equals(node)).toList();
        return withInstalled(releases).withNodes(states).withBackups(left);
    }

    /** Merges in the releases that nodes were observed to run. */
    public ClusterData observed(SortedMap<String, Version> running) {
        SortedMap<String, Version> releases = new TreeMap<>(installed);
        SortedMap<String, DataState> states = new TreeMap<>(nodes);
        releases.putAll(running);
        running.forEach((node, release) -> states.put(
                node,
                observed(
                        node(node).or(() -> Optional.of(DataState.copied(release, nodes.values()))),
                        release,
                        !release.equals(installed.get(node)))));
        Optional<DataState> common = running.values().stream()
                .max(Comparator.naturalOrder())
                .filter(newest -> shared.isEmpty() || running.values().stream().allMatch(newest::equals))
                .map(newest -> observed(shared, newest, !installed.containsValue(newest)))
                .or(() -> shared);
        return withInstalled(releases).withNodes(states).withShared(common);
    }

    /**
     * Below feature level 9, no survey has recorded a manual upgrade. A running release that is newer than Rota's last target is then taken
     * to include its migration.
     */
    private DataState observed(Optional<DataState> state, Version running, boolean unrecorded) {
        boolean manual = unrecorded
                && target.filter(t -> t.version().compareTo(running) >= 0).isEmpty();
        return state.map(s -> manual && running.compareTo(s.version()) > 0 ? s.at(running) : s)
                .orElseGet(() -> DataState.of(running));
    }

    /**
     * Reads an acceptance from below feature level 9, which confirmed that these nodes run these releases on sound data.
     *
     * @param all whether these are all the cluster's nodes; a subset does not confirm the shared store
     */
    public ClusterData accepted(SortedMap<String, Version> running, boolean all) {
        SortedMap<String, Version> releases = new TreeMap<>(installed);
        SortedMap<String, DataState> states = new TreeMap<>(nodes);
        releases.putAll(running);
        Optional<DataState> common = shared;
        for (Map.Entry<String, Version> e : running.entrySet()) {
            Version release = e.getValue();
            boolean changedManually = !release.equals(installed.get(e.getKey()));
            boolean uniform = changedManually && releases.values().stream().allMatch(release::equals);
            states.computeIfPresent(e.getKey(), (node, state) -> accepted(state, release, changedManually, false));
            // A running old release proves nothing about a migration that it tolerates.
            common = common.map(state ->
                    (all || uniform) && !state.toleratedBy(release) ? accepted(state, release, uniform, true) : state);
        }
        return withInstalled(releases).withNodes(states).withShared(common);
    }

    /** Records that an operator has restored data in the format of the running releases. */
    public ClusterData restored(SortedMap<String, Version> running, boolean all) {
        SortedMap<String, DataState> states = new TreeMap<>(nodes);
        running.forEach((node, release) -> states.put(node, DataState.of(release)));
        Optional<DataState> common =
                all ? running.values().stream().max(Comparator.naturalOrder()).map(DataState::of) : shared;
        return withNodes(states).withShared(common);
    }

    /** Accepting a node for another reason, such as a new recipe, must not erase a migration that an old release tolerates. */
    private static DataState accepted(DataState state, Version release, boolean changedManually, boolean shared) {
        return changedManually
                        || state.awaits(DataState.Change.MIGRATION)
                        || DataFit.problem(state, release, true, shared).isPresent()
                ? state.at(release)
                : state;
    }
}

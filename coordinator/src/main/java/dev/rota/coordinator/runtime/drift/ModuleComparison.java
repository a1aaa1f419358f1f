package dev.rota.coordinator.runtime.drift;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.history.ReloadHistory.Apart;
import dev.rota.coordinator.ledger.CoordinatorState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the modules that were reloaded, or that a node reports as a hot fix. An agent's list outranks the history.
 *
 * @param seen the latest observations, by node
 * @param lists the agents' lists that cover a module, by node
 */
record ModuleComparison(
        Inventory.Cluster cluster,
        ReloadHistory history,
        Map<String, NodeObservation> seen,
        Function<String, SortedMap<String, ObservedModules>> lists) {
    /** Stands for the digest on a node that does not have the module. */
    private static final String ABSENT = "none";

    /** The modules to compare. */
    List<String> names() {
        if (history.changing()) {
            return List.of();
        }
        Stream<String> reloaded = history.modules().entrySet().stream()
                .filter(e -> e.getValue().newest(e.getValue().runs()).isPresent()
                        || ModuleDigests.of(e.getValue().runs()).differ())
                .map(Map.Entry::getKey);
        Stream<String> reported =
                seen.values().stream().flatMap(o -> o.hotFixes().stream()).map(HotFix::name);
        return Stream.concat(reloaded, reported).distinct().sorted().toList();
    }

    /** The modules that differ between nodes, by the reload whose files would end that. */
    List<Apart> apart() {
        SortedMap<String, SortedMap<String, SortedMap<String, String>>> apart = new TreeMap<>();
        for (String name : names()) {
            SortedMap<String, String> runs = comparable(name, runs(name));
            if (ModuleDigests.of(runs).differ()) {
                apart.computeIfAbsent(reload(name, runs), any -> new TreeMap<>())
                        .put(name, runs);
            }
        }
        return apart.entrySet().stream()
                .map(e -> new Apart(e.getKey(), e.getValue()))
                .toList();
    }

    /** The reloads in force of which no node has a module any more, as after a reinstallation of the only node. */
    SortedSet<String> lost(CoordinatorState s) {
        SortedSet<String> lost = new TreeSet<>();
        for (String name : names()) {
            Set<String> running = Set.copyOf(runs(name).values());
            module(name)
                    .flatMap(m -> m.newest(m.runs()))
                    .filter(fix -> !running.isEmpty() && !running.contains(fix.digest()))
                    .flatMap(fix -> s.rollout(fix.by()))
                    .filter(r -> before(r.plan().reload().orElseThrow(), name).containsAll(running))
                    .filter(r -> seen.keySet().stream()
                            .allMatch(node ->
                                    release(node).equals(Optional.of(r.plan().to()))))
                    .ifPresent(r -> lost.add(r.id()));
        }
        return lost;
    }

    private static Set<String> before(Reload reload, String name) {
        return reload.changes().values().stream()
                .flatMap(List::stream)
                .filter(c -> c.name().equals(name))
                .map(c -> c.before().isEmpty() ? ABSENT : c.before())
                .collect(Collectors.toSet());
    }

    private Optional<ReloadHistory.Module> module(String name) {
        return Optional.ofNullable(history.modules().get(name));
    }

    /** Empty if the difference comes from a fix that was made without Rota. */
    private String reload(String name, SortedMap<String, String> runs) {
        return module(name)
                .filter(m ->
                        m.newest(runs).isPresent() || ModuleDigests.of(m.runs()).differ())
                .map(m -> m.reload(runs))
                .orElse("");
    }

    /** A module that is not loaded yet counts with the file that would be loaded. */
    private SortedMap<String, String> runs(String name) {
        SortedMap<String, String> runs = new TreeMap<>();
        module(name).ifPresent(m -> runs.putAll(m.runs()));
        lists.apply(name).forEach((node, list) -> {
            if (list.module(name).isPresent()
                    || (list.code().isEmpty() && list.problems().isEmpty())) {
                runs.put(
                        node,
                        list.module(name)
                                .map(m -> m.loaded().isEmpty() ? m.installed() : m.loaded())
                                .filter(digest -> !digest.isEmpty())
                                .orElse(ABSENT));
            }
        });
        runs.keySet().retainAll(cluster.nodeNames());
        return runs;
    }

    /** A fix is not missing on a node with another release, nor on one whose role does not have the module. */
    private SortedMap<String, String> comparable(String name, SortedMap<String, String> runs) {
        Optional<String> loaded = module(name).flatMap(m -> m.newest(runs)).map(ReloadHistory.Loaded::digest);
        List<String> fixed = runs.keySet().stream()
                .filter(node -> loaded.equals(Optional.ofNullable(runs.get(node))) || reportsFix(node, name))
                .toList();
        Set<Version> releases =
                fixed.stream().flatMap(node -> release(node).stream()).collect(Collectors.toSet());
        Set<String> roles = fixed.stream().map(this::role).collect(Collectors.toSet());
        SortedMap<String, String> comparable = new TreeMap<>(runs);
        comparable
                .keySet()
                .removeIf(node -> !releases.isEmpty()
                        && release(node).filter(v -> !releases.contains(v)).isPresent());
        comparable.entrySet().removeIf(e -> e.getValue().equals(ABSENT) && !roles.contains(role(e.getKey())));
        return comparable;
    }

    private boolean reportsFix(String node, String name) {
        return Stream.ofNullable(seen.get(node))
                .flatMap(o -> o.hotFixes().stream())
                .anyMatch(fix -> fix.name().equals(name));
    }

    private Optional<Version> release(String node) {
        return Optional.ofNullable(seen.get(node)).flatMap(NodeObservation::version);
    }

    private String role(String node) {
        return Optional.ofNullable(seen.get(node)).map(o -> o.group().role()).orElse("");
    }
}

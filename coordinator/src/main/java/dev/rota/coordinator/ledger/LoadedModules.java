package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Which reloads' modules the nodes of a cluster have, according to the history. */
public final class LoadedModules {
    /** For each module of a node, the reloads that have loaded it and are not undone, oldest first. */
    private final Map<Place, List<String>> layers =
            new TreeMap<>(Comparator.comparing(Place::node).thenComparing(Place::module));

    private record Place(String node, String module) {}

    private LoadedModules() {}

    /** A node that is recorded with another release than a reload's no longer has its modules. */
    public static LoadedModules of(CoordinatorState s, String cluster) {
        LoadedModules all = new LoadedModules();
        for (RolloutState r : s.inOrder()) {
            if (r.plan().cluster().equals(cluster)) {
                r.plan()
                        .reload()
                        .ifPresent(reload -> reload.changes().keySet().stream()
                                .filter(node -> r.facts().verified().contains(node)
                                        && !r.rollbacks().containsKey(node)
                                        && !hasOtherRelease(s, r, node))
                                .forEach(node -> all.read(r.id(), reload, node)));
            }
        }
        return all;
    }

    private static boolean hasOtherRelease(CoordinatorState s, RolloutState r, String node) {
        return Optional.ofNullable(s.clusterFacts().recorded().get(node))
                .filter(recorded -> !recorded.version().equals(r.plan().to()))
                .isPresent();
    }

    private void read(String rollout, Reload reload, String node) {
        for (Reload.Change change : reload.of(node)) {
            List<String> reloads = layers.computeIfAbsent(new Place(node, change.name()), any -> new ArrayList<>());
            reload.rollbackOf().ifPresentOrElse(reloads::remove, () -> reloads.add(rollout));
        }
    }

    /** The reloads that stay in the history with their files: those in force, and those that undoing one would return to. */
    public Set<String> needed() {
        return layers.values().stream()
                .flatMap(reloads -> reloads.stream().skip(Math.max(0, reloads.size() - 2)))
                .collect(Collectors.toSet());
    }

    /** The nodes on which a module of that reload is in force. */
    public SortedSet<String> nodes(String reload) {
        SortedSet<String> nodes = new TreeSet<>();
        layers.forEach((place, reloads) -> {
            if (!reloads.isEmpty() && reloads.get(reloads.size() - 1).equals(reload)) {
                nodes.add(place.node());
            }
        });
        return nodes;
    }
}

package dev.rota.coordinator.legacy.domain;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code domain.Inventory} as of journal format 6. */
public record Inventory(List<Cluster> clusters) {
    public Inventory {
        clusters = List.copyOf(clusters);
    }

    public record Cluster(String name, String recipe, List<Node> nodes, SortedMap<String, String> assume) {
        public Cluster {
            nodes = List.copyOf(nodes);
            assume = Collections.unmodifiableSortedMap(new TreeMap<>(assume));
        }
    }

    public record Node(String name, String zone) {}

    public Optional<Cluster> cluster(String name) {
        return clusters.stream().filter(c -> c.name().equals(name)).findFirst();
    }

    public Optional<Cluster> clusterOf(String node) {
        return clusters.stream()
                .filter(c -> c.nodes().stream().anyMatch(n -> n.name().equals(node)))
                .findFirst();
    }
}

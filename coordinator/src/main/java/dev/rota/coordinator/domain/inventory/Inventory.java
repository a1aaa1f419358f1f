package dev.rota.coordinator.domain.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Clusters and their nodes. In a configuration, a cluster may carry only settings and have neither nodes nor a recipe;
 * {@link InventoryChanges#applyTo} leaves such clusters out.
 *
 * @param clusters in the order of the configuration
 */
public record Inventory(List<Cluster> clusters) {
    public Inventory {
        clusters = List.copyOf(clusters);
    }

    /**
     * Nodes that run one product together.
     *
     * @param recipe name of the product's recipe
     * @param nodes at least one, in the order they are upgraded unless a rule says otherwise
     * @param assume assumed facts that release notes depend on, such as {@code storage} = {@code sql}
     */
    public record Cluster(String name, String recipe, List<Node> nodes, SortedMap<String, String> assume) {
        public Cluster {
            nodes = List.copyOf(nodes);
            assume = Collections.unmodifiableSortedMap(new TreeMap<>(assume));
        }

        /** Creates a cluster without assumptions. */
        public Cluster(String name, String recipe, List<Node> nodes) {
            this(name, recipe, nodes, new TreeMap<>());
        }

        /** The names of its nodes, in order. */
        public List<String> nodeNames() {
            return nodes.stream().map(Node::name).toList();
        }
    }

    /**
     * One installation of a product with its agent. The other components are empty if they were not given.
     *
     * @param zone its failure domain
     * @param host the name that it shares with the other nodes of its host
     */
    public record Node(String name, String zone, String role, String host) {
        public Node(String name, String zone) {
            this(name, zone, "", "");
        }

        /** A host is named after its first node, unless the inventory says otherwise. */
        public String hostName() {
            return host.isEmpty() ? name : host;
        }

        /** The maximum length of a zone name. */
        public static final int MAX_ZONE = 63;
    }

    public Optional<Node> node(String name) {
        return clusters.stream()
                .flatMap(c -> c.nodes().stream())
                .filter(n -> n.name().equals(name))
                .findFirst();
    }

    /** Removes a node, and its cluster if that becomes empty. */
    public Inventory without(String node) {
        return new Inventory(clusters.stream()
                .map(c -> new Cluster(
                        c.name(),
                        c.recipe(),
                        c.nodes().stream().filter(n -> !n.name().equals(node)).toList(),
                        c.assume()))
                .filter(c -> !c.nodes().isEmpty())
                .toList());
    }

    public Optional<Cluster> cluster(String name) {
        return clusters.stream().filter(c -> c.name().equals(name)).findFirst();
    }

    /** The cluster a node belongs to; node names are unique over all clusters. */
    public Optional<Cluster> clusterOf(String node) {
        return clusters.stream()
                .filter(c -> c.nodes().stream().anyMatch(n -> n.name().equals(node)))
                .findFirst();
    }

    public int nodeCount() {
        return clusters.stream().mapToInt(c -> c.nodes().size()).sum();
    }

    /** The inventory as the journal declares it: without roles and hosts, which earlier releases would drop. */
    public Inventory declared() {
        return new Inventory(clusters.stream()
                .map(c -> new Cluster(
                        c.name(),
                        c.recipe(),
                        c.nodes().stream()
                                .map(n -> new Node(n.name(), n.zone()))
                                .toList(),
                        c.assume()))
                .toList());
    }

    /** For each node that shares its host, the other nodes on it. */
    public SortedMap<String, List<String>> neighbours() {
        SortedMap<String, List<String>> byHost = new TreeMap<>();
        if (clusters.stream()
                .flatMap(c -> c.nodes().stream())
                .allMatch(n -> n.host().isEmpty())) {
            return byHost;
        }
        clusters.forEach(c -> c.nodes()
                .forEach(n -> byHost.computeIfAbsent(n.hostName(), h -> new ArrayList<>())
                        .add(n.name())));
        SortedMap<String, List<String>> byNode = new TreeMap<>();
        byHost.values().stream()
                .filter(nodes -> nodes.size() > 1)
                .forEach(nodes -> nodes.forEach(n -> byNode.put(
                        n,
                        nodes.stream()
                                .filter(other -> !other.equals(n))
                                .sorted()
                                .toList())));
        return byNode;
    }
}

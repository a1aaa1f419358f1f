package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds out whether agents on other hosts have a repository's password, with which they could read the key of the certificate authority.
 *
 * @param snapshots the repository's, newest first
 * @param host this host's name
 */
record RepositoryUsers(String repository, List<Snapshot> snapshots, String host) {
    /** Refuses a repository that has copies from other hosts, or that is configured for such. */
    void requireLocal(String coordinator, Inventory inventory, CopyPolicy.Table policies) throws IOException {
        List<String> writers = SnapshotKind.COORDINATOR.conflictingHosts(coordinator, host, snapshots);
        if (!writers.isEmpty()) {
            throw refusal("has copies from agents on " + NameLists.text(writers));
        }
        Map<String, List<Inventory.Node>> configured = inventory.clusters().stream()
                .filter(cluster -> policies.of(cluster.name())
                        .filter(policy -> place(policy.repository()).equals(place(repository)))
                        .isPresent())
                .flatMap(cluster -> cluster.nodes().stream())
                .collect(Collectors.groupingBy(Inventory.Node::hostName, TreeMap::new, Collectors.toList()));
        // The inventory does not say which of its hosts is this one. Only a copy shows that.
        Set<String> local = snapshots.stream()
                .filter(SnapshotKind.NODE::matches)
                .map(SnapshotKind.NODE::owner)
                .collect(Collectors.toSet());
        boolean allLocal = configured.values().stream()
                .allMatch(nodes -> nodes.stream().map(Inventory.Node::name).anyMatch(local::contains));
        if (configured.size() > 1 && !allLocal) {
            throw refusal("is configured for the nodes on " + NameLists.text(List.copyOf(configured.keySet())));
        }
    }

    /** A location without the parts that its spellings differ in: the protocol, the user, a default port, letter case and slashes. */
    private static String place(String location) {
        return location.toLowerCase(Locale.ROOT)
                .replaceFirst("^[a-z0-9]+:(https?:)?(//)?([^/@]*@)?", "")
                .replaceFirst(":(22|80|443)/", "/")
                .replaceAll("[:/]+(\\./)*", "/")
                .replaceFirst("/$", "");
    }

    private IOException refusal(String use) {
        return new IOException(repository + " " + use
                + ", which could read the key of the certificate authority there; nothing was copied."
                + " Give the coordinator a repository and a password of its own, with --repository and --secrets"
                + (snapshots.stream().anyMatch(SnapshotKind.COORDINATOR::matches)
                        ? ". Then forget and prune what 'restic snapshots --tag kind=coordinator' lists in this one"
                        : ""));
    }
}

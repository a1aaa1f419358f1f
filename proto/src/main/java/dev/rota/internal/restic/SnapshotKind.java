package dev.rota.internal.restic;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Whose backup a snapshot is. A coordinator's has the key of the certificate authority, so the two kinds may share a repository only on one host. */
public enum SnapshotKind {
    NODE,
    COORDINATOR;

    /** Tags a coordinator's backup with "yes" if other coordinators can replace it. */
    public static final String HAS_PEERS = "peers";

    /** Tags a coordinator's backup with "yes" if all its nodes are on one host, and no operator has put the rollouts on hold. */
    public static final String SINGLE_SERVER = "single";

    private static final String KIND = "kind";

    private String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The tags of a snapshot of this node or coordinator. */
    public Map<String, String> tags(String owner) {
        return Map.of(KIND, label(), label(), owner);
    }

    public boolean matches(Snapshot snapshot) {
        return snapshot.tag(KIND).equals(label());
    }

    /** The name of the node or coordinator. */
    public String owner(Snapshot snapshot) {
        return snapshot.tag(label());
    }

    /**
     * The hosts whose use of a repository excludes this node or coordinator: those on which one of the other kind has made its newest snapshot.
     * The hosts of the owner's own snapshots do not count, because a single server may have been renamed.
     *
     * @param all the repository's snapshots, newest first
     */
    public List<String> conflictingHosts(String owner, String host, List<Snapshot> all) {
        SnapshotKind other = this == NODE ? COORDINATOR : NODE;
        Set<String> own = new HashSet<>(Set.of(host));
        Map<List<String>, String> newest = new HashMap<>();
        for (Snapshot snapshot : all) {
            if (other.matches(snapshot)) {
                newest.putIfAbsent(List.of(snapshot.tag(Restic.INSTALLATION), other.owner(snapshot)), snapshot.host());
            } else if (matches(snapshot) && owner(snapshot).equals(owner)) {
                own.add(snapshot.host());
            }
        }
        return newest.values().stream()
                .filter(found -> !own.contains(found))
                .distinct()
                .sorted()
                .toList();
    }
}

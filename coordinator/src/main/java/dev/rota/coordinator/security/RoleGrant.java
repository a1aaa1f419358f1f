package dev.rota.coordinator.security;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A role, and the clusters in which it applies.
 *
 * <p>Its label, such as {@code operator:chat,wiki}, stands wherever a role is stored. An earlier release knows no such role, so it refuses the holder instead of dropping the limit.
 *
 * @param clusters empty if the role applies everywhere
 */
public record RoleGrant(Role role, SortedSet<String> clusters) {
    /** The audit log stores the label with every event. */
    private static final int MAX_CLUSTERS = 20;

    public RoleGrant {
        clusters = Collections.unmodifiableSortedSet(new TreeSet<>(clusters));
        clusters.forEach(cluster -> Names.require("cluster", cluster));
        if (clusters.size() > MAX_CLUSTERS) {
            throw new IllegalArgumentException("a role can be limited to at most " + MAX_CLUSTERS + " clusters");
        }
    }

    public static RoleGrant of(Role role, Collection<String> clusters) {
        return new RoleGrant(role, new TreeSet<>(clusters));
    }

    /** Reads a label; empty if it is none. */
    public static Optional<RoleGrant> parse(String label) {
        String[] parts = label.split(":", 2);
        List<String> clusters = parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1));
        return clusters.size() <= MAX_CLUSTERS && clusters.stream().allMatch(Names::valid)
                ? Role.of(parts[0]).map(role -> of(role, clusters))
                : Optional.empty();
    }

    /** The highest role of these, in the clusters for which that role is granted. It never exceeds what they give. */
    public static Optional<RoleGrant> highest(Collection<RoleGrant> grants) {
        return grants.stream().reduce((a, b) -> {
            if (a.role != b.role) {
                return a.role.includes(b.role) ? a : b;
            }
            return of(
                    a.role,
                    a.limited() && b.limited()
                            ? Stream.concat(a.clusters.stream(), b.clusters.stream())
                                    .toList()
                            : List.of());
        });
    }

    /** Whether this allows everything that another grant does. */
    public boolean includes(RoleGrant other) {
        return role.includes(other.role) && (!limited() || (other.limited() && clusters.containsAll(other.clusters)));
    }

    public boolean limited() {
        return !clusters.isEmpty();
    }

    public String label() {
        return role.label() + (limited() ? ":" + String.join(",", clusters) : "");
    }
}

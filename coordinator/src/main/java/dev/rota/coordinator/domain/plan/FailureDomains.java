package dev.rota.coordinator.domain.plan;

import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Groups nodes by zone so that at most one failure domain is out of service. If no node has a zone, all share one
 * domain; otherwise each node without a zone is its own domain.
 */
public final class FailureDomains {
    private final SortedMap<String, String> domains;

    private FailureDomains(SortedMap<String, String> domains) {
        this.domains = Collections.unmodifiableSortedMap(domains);
    }

    /** The domains of some members of a plan. */
    public static SortedSet<String> among(Plan plan, Collection<String> nodes) {
        boolean known = plan.members().stream().anyMatch(m -> !m.zone().isEmpty());
        SortedSet<String> domains = new TreeSet<>();
        nodes.forEach(n -> domains.add(name(n, plan.member(n).zone(), known)));
        return domains;
    }

    private static String name(String node, String zone, boolean zonesKnown) {
        return !zonesKnown ? "" : zone.isEmpty() ? "node " + node + " without a zone" : "zone " + zone;
    }

    /** Builds the domains from each node's zone, which is empty if the node has none. */
    public static FailureDomains of(SortedMap<String, String> zones) {
        boolean known = zones.values().stream().anyMatch(z -> !z.isEmpty());
        SortedMap<String, String> domains = new TreeMap<>();
        zones.forEach((node, zone) -> domains.put(node, name(node, zone, known)));
        return new FailureDomains(domains);
    }

    /** The display name of a node's domain; empty if no node has a zone. */
    public String of(String node) {
        return Objects.requireNonNull(domains.get(node), () -> "no node " + node);
    }

    public SortedSet<String> of(Collection<String> nodes) {
        SortedSet<String> of = new TreeSet<>();
        nodes.forEach(n -> of.add(of(n)));
        return of;
    }
}

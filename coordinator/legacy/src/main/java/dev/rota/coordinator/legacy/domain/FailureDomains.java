package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.plan.Plan;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

public final class FailureDomains {
    private final SortedMap<String, String> domains;

    private FailureDomains(SortedMap<String, String> domains) {
        this.domains = Collections.unmodifiableSortedMap(domains);
    }

    public static FailureDomains of(Plan plan) {
        SortedMap<String, String> zones = new TreeMap<>();
        plan.members().forEach(m -> zones.put(m.node(), m.zone()));
        return of(zones);
    }

    public static FailureDomains of(SortedMap<String, String> zones) {
        boolean known = zones.values().stream().anyMatch(z -> !z.isEmpty());
        SortedMap<String, String> domains = new TreeMap<>();
        zones.forEach((node, zone) ->
                domains.put(node, !known ? "" : zone.isEmpty() ? "node " + node + " without a zone" : "zone " + zone));
        return new FailureDomains(domains);
    }

    public String of(String node) {
        return Objects.requireNonNull(domains.get(node), () -> "no node " + node);
    }

    public SortedSet<String> of(Collection<String> nodes) {
        SortedSet<String> of = new TreeSet<>();
        nodes.forEach(n -> of.add(of(n)));
        return of;
    }
}

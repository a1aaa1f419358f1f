package dev.rota.coordinator.domain.monitoring;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The metric gates of a cluster, without the credentials for them.
 *
 * @param prometheus the base URL of the query API
 * @param labels the label values of the nodes that Prometheus knows by another name
 */
public record MetricPolicy(String prometheus, SortedMap<String, String> labels, List<MetricGate> gates) {
    /** A regular expression for the label values that {@link #expand} can quote. */
    public static final String LABEL = "[^\\\\\"'`^\\p{Cntrl}]{1,253}";

    private static final String SPECIAL = "[.+*?()|\\[\\]{}$]";

    public MetricPolicy {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        gates = List.copyOf(gates);
    }

    /**
     * A gate's query for these nodes. Special characters are quoted as character classes, because a backslash means something different
     * in each of PromQL's kinds of string. The group lets the query add a suffix, such as a port.
     */
    public String expand(MetricGate gate, List<String> nodes) {
        String any = nodes.stream()
                .map(node -> labels.getOrDefault(node, node).replaceAll(SPECIAL, "[$0]"))
                .collect(Collectors.joining("|", "(", ")"));
        return gate.query().replace(MetricGate.NODES, any);
    }
}

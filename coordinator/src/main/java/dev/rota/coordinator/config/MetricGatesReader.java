package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.security.Names;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a cluster's {@code metric_gates}. */
final class MetricGatesReader {
    private static final int MAX_GATES = 10;
    private static final int MAX_QUERY = 4000;
    private static final Duration OBSERVE = Duration.ofMinutes(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d{1,18}(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,2})?");

    /** Also the forms of Grafana, Argo Rollouts and Flagger, which would match no series. Not the {@code $1} of label_replace. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{\\D[^}]*}|\\$[A-Za-z_]\\w*|\\{\\{[^}]*}}");

    private static final Pattern EQUALITY = Pattern.compile("=\\s*[\"'`][^\"'`,}]*\\$\\{nodes}");

    private MetricGatesReader() {}

    static ClusterChecks.Metrics read(YamlNode node, SecretReader secrets) {
        YamlMap map = node.map();
        map.allowOnly("prometheus", "headers", "timeout", "labels", "checks");
        String prometheus = prometheus(map.require("prometheus"));
        YamlNode checks = map.require("checks");
        Set<String> names = new HashSet<>();
        List<MetricGate> gates = checks.list(each -> gate(each, names));
        if (checks.isList() && (gates.isEmpty() || gates.size() > MAX_GATES)) {
            checks.problem("expected 1 to " + MAX_GATES + " checks, found " + gates.size());
        }
        return new ClusterChecks.Metrics(
                new MetricPolicy(
                        prometheus,
                        map.get("labels").map(MetricGatesReader::labels).orElseGet(TreeMap::new),
                        gates),
                map.get("headers")
                        .<Map<String, String>>map(n -> HeadersReader.read(n, secrets::line))
                        .orElse(Map.of()),
                map.get("timeout")
                        .map(n -> n.duration(Duration.ofMillis(50), Duration.ofMinutes(1)))
                        .orElse(TIMEOUT));
    }

    private static String prometheus(YamlNode node) {
        Optional<URI> url = UrlReader.secret(node, node.word());
        if (url.filter(u -> u.getRawUserInfo() != null || u.getRawQuery() != null || u.getRawFragment() != null)
                .isPresent()) {
            node.problem(
                    "the URL must not contain a user, a password or parameters, because plans show it; use 'headers'");
        }
        return url.map(u -> u.toString().replaceFirst("(/api/v1(/query)?)?/*$", ""))
                .orElse("");
    }

    private static SortedMap<String, String> labels(YamlNode node) {
        YamlMap map = node.map();
        SortedMap<String, String> labels = new TreeMap<>();
        for (String name : map.keys()) {
            YamlNode value = map.require(name);
            String label = value.word();
            if (!label.isEmpty() && !label.matches(MetricPolicy.LABEL)) {
                value.problem("expected a label value of at most 253 characters, without quotes, backslashes or ^");
            } else if (!label.isEmpty() && labels.containsValue(label)) {
                value.problem("two nodes have the label value '" + label + "'");
            }
            labels.put(name, label);
        }
        return labels;
    }

    private static MetricGate gate(YamlNode node, Set<String> names) {
        YamlMap map = node.map();
        map.allowOnly("name", "query", "after", "observe", "min", "max", "baseline");
        YamlNode nameNode = map.require("name");
        String name = nameNode.word();
        if (!name.isEmpty() && !Names.valid(name)) {
            nameNode.problem("'" + name + "' is not a valid name: " + Names.RULE);
        } else if (!name.isEmpty() && !names.add(name)) {
            nameNode.problem("check '" + name + "' is listed twice");
        }
        if (node.isMap() && !map.has("min") && !map.has("max") && !map.has("baseline")) {
            node.problem("a check needs at least one of min, max, baseline");
        }
        Optional<Double> min = map.get("min").flatMap(MetricGatesReader::number);
        Optional<Double> max = map.get("max").flatMap(MetricGatesReader::number);
        requireOrder(map, "min", min, "max", max);
        return new MetricGate(
                name,
                query(map.require("query"), map.has("baseline")),
                map.get("after")
                        .filter(n -> n.oneOf("node", "canaries").equals("canaries"))
                        .isPresent(),
                map.get("observe")
                        .map(n -> n.duration(Duration.ofSeconds(1), Duration.ofHours(12)))
                        .orElse(OBSERVE),
                min,
                max,
                map.get("baseline").map(MetricGatesReader::baseline));
    }

    private static String query(YamlNode node, boolean compared) {
        String query = node.word().strip();
        Matcher placeholder = PLACEHOLDER.matcher(query.replace(MetricGate.NODES, ""));
        if (query.length() > MAX_QUERY) {
            node.problem("a query is limited to " + MAX_QUERY + " characters");
        } else if (placeholder.find()) {
            node.problem("unknown placeholder " + placeholder.group() + "; the only one is " + MetricGate.NODES);
        } else if (EQUALITY.matcher(query).find()) {
            node.problem(MetricGate.NODES + " is a regular expression: match it with =~, as in instance=~\""
                    + MetricGate.NODES + "\"");
        } else if (compared && !query.isEmpty() && !query.contains(MetricGate.NODES)) {
            node.problem("a query with a baseline needs " + MetricGate.NODES + ", or it is compared with itself");
        }
        return query;
    }

    private static MetricGate.Baseline baseline(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("min_ratio", "max_ratio", "tolerance");
        if (node.isMap() && !map.has("min_ratio") && !map.has("max_ratio")) {
            node.problem("a baseline needs min_ratio, max_ratio or both");
        }
        Optional<Double> min = map.get("min_ratio").flatMap(MetricGatesReader::nonNegative);
        Optional<Double> max = map.get("max_ratio").flatMap(MetricGatesReader::nonNegative);
        requireOrder(map, "min_ratio", min, "max_ratio", max);
        return new MetricGate.Baseline(
                min,
                max,
                map.get("tolerance").flatMap(MetricGatesReader::nonNegative).orElse(0.0));
    }

    private static void requireOrder(
            YamlMap map, String minKey, Optional<Double> min, String maxKey, Optional<Double> max) {
        if (min.isPresent() && max.isPresent() && min.get() > max.get()) {
            map.require(minKey).problem(minKey + " is greater than " + maxKey);
        }
    }

    private static Optional<Double> nonNegative(YamlNode node) {
        Optional<Double> number = number(node);
        number.filter(x -> x < 0).ifPresent(x -> node.problem("expected a number that is not negative"));
        return number;
    }

    private static Optional<Double> number(YamlNode node) {
        String text = node.word();
        if (NUMBER.matcher(text).matches()) {
            return Optional.of(Double.parseDouble(text));
        }
        if (!text.isEmpty()) {
            node.problem("expected a number such as 0.05, without a unit or a percent sign, found '" + text + "'");
        }
        return Optional.empty();
    }
}

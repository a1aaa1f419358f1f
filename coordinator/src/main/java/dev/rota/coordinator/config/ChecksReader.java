package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ClusterChecks.Blocker;
import dev.rota.coordinator.port.check.ClusterChecks.Probe;
import dev.rota.coordinator.security.Names;
import dev.rota.internal.CommandDefinition;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads a cluster's {@code probe} and {@code blockers} settings. */
final class ChecksReader {
    private static final int MAX_BLOCKERS = 20;

    private static final Duration MIN_EVERY = Duration.ofMillis(200);
    private static final Duration MAX_EVERY = Duration.ofMinutes(10);
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(50);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> KINDS = List.of("http", "tcp", "run");

    private ChecksReader() {}

    static ClusterChecks read(YamlMap cluster) {
        return new ClusterChecks(
                cluster.get("probe").map(ChecksReader::probe),
                cluster.get("blockers").map(ChecksReader::blockers).orElse(List.of()));
    }

    private static Probe probe(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("http", "tcp", "run", "expect", "reject", "status", "headers", "every", "timeout");
        oneKind("a probe", node, map);
        if (!map.has("http")) {
            List.of("expect", "reject", "status", "headers").stream()
                    .filter(map::has)
                    .forEach(
                            key -> map.problems().add(map.at(key), "'" + key + "' is valid only in a probe with http"));
        }
        Check check = map.has("tcp")
                ? tcp(map.require("tcp"))
                : map.has("run") ? run(map.require("run")) : http(map.get("http"), map);
        return new Probe(
                check, time(map, "every", 1, MIN_EVERY, MAX_EVERY), time(map, "timeout", 2, MIN_TIMEOUT, MAX_TIMEOUT));
    }

    private static List<Blocker> blockers(YamlNode node) {
        List<Blocker> all = new ArrayList<>();
        Set<String> names = new TreeSet<>();
        for (YamlNode each : node.list()) {
            YamlMap map = each.map();
            map.allowOnly("name", "http", "tcp", "run", "every", "timeout");
            YamlNode nameNode = map.require("name");
            String name = nameNode.word();
            if (!name.isEmpty() && !Names.valid(name)) {
                nameNode.problem("'" + name + "' is not a valid name: " + Names.RULE);
            }
            if (!name.isEmpty() && !names.add(name)) {
                nameNode.problem("blocker '" + name + "' is listed twice");
            }
            oneKind("a blocker", each, map);
            all.add(new Blocker(
                    name,
                    blocker(map),
                    time(map, "every", 5, MIN_EVERY, MAX_EVERY),
                    time(map, "timeout", 5, MIN_TIMEOUT, MAX_TIMEOUT)));
        }
        if (all.size() > MAX_BLOCKERS) {
            node.problem("expected at most " + MAX_BLOCKERS + " blockers per cluster, found " + all.size());
        }
        return all;
    }

    private static void oneKind(String what, YamlNode node, YamlMap map) {
        if (node.isMap() && KINDS.stream().filter(map::has).count() != 1) {
            node.problem(what + " needs exactly one of " + String.join(", ", KINDS));
        }
    }

    private static Check blocker(YamlMap map) {
        if (map.has("tcp")) {
            return tcp(map.require("tcp"));
        }
        if (map.has("run")) {
            return run(map.require("run"));
        }
        Optional<YamlMap> http = map.get("http").map(YamlNode::map);
        http.ifPresent(h -> h.allowOnly("get", "expect", "reject", "status", "headers"));
        return http.map(h -> http(Optional.of(h.require("get")), h)).orElseGet(ChecksReader::nothing);
    }

    private static Check http(Optional<YamlNode> address, YamlMap map) {
        Optional<URI> url = address.flatMap(ChecksReader::url);
        Optional<Pattern> expect = map.get("expect").flatMap(ChecksReader::pattern);
        Optional<Pattern> reject = map.get("reject").flatMap(ChecksReader::pattern);
        List<Check.Status> status = map.get("status").map(ChecksReader::status).orElse(Check.Status.SUCCESS);
        Map<String, String> headers = map.get("headers")
                .map(n -> HeadersReader.read(n, YamlNode::word))
                .orElseGet(TreeMap::new);
        return url.<Check>map(u -> new Check.Http(u, expect, reject, status, headers))
                .orElseGet(ChecksReader::nothing);
    }

    /** A placeholder for an invalid check. A configuration with errors is never used. */
    private static Check nothing() {
        return new Check.Tcp("", 0);
    }

    private static Optional<URI> url(YamlNode node) {
        Optional<URI> url = UrlReader.read(node, node.word());
        if (url.filter(u -> u.getUserInfo() != null).isPresent()) {
            node.problem("the URL must not contain a user or password: it is shown in plans and reports");
            return Optional.empty();
        }
        return url;
    }

    private static Optional<Pattern> pattern(YamlNode node) {
        String text = node.word();
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(text, Pattern.MULTILINE));
        } catch (PatternSyntaxException e) {
            node.problem("'" + text + "' is not a valid regular expression: " + e.getDescription());
            return Optional.empty();
        }
    }

    private static List<Check.Status> status(YamlNode node) {
        List<Check.Status> all = new ArrayList<>();
        for (YamlNode each : node.list()) {
            String text = each.word();
            Optional<Check.Status> one = Check.Status.of(text);
            one.ifPresent(all::add);
            if (one.isEmpty() && !text.isEmpty()) {
                each.problem(Check.Status.none(text));
            }
        }
        if (node.isList() && all.isEmpty() && node.problems().isEmpty()) {
            node.problem("expected at least one status");
        }
        return all.isEmpty() ? Check.Status.SUCCESS : all;
    }

    private static Check tcp(YamlNode node) {
        CoordinatorConfig.Listen address = ConfigReader.listen(node);
        if (address.port() == 0 && !address.host().isEmpty()) {
            node.problem("cannot connect to port 0");
        }
        return new Check.Tcp(address.host(), address.port());
    }

    static Check.Run run(YamlNode node) {
        return new Check.Run(CommandDefinition.words(node));
    }

    private static Duration time(YamlMap map, String key, long seconds, Duration min, Duration max) {
        return map.get(key).map(n -> n.duration(min, max)).orElse(Duration.ofSeconds(seconds));
    }
}

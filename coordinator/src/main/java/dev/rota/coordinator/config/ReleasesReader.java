package dev.rota.coordinator.config;

import com.google.protobuf.ByteString;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.yaml.Units;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.security.Names;
import dev.rota.coordinator.security.PinnedKeys;
import dev.rota.input.InputFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the sections {@code releases} and {@code policies}. */
final class ReleasesReader {
    private static final int MAX_KEY_BYTES = 1 << 20;
    private static final Duration YEAR = Duration.ofDays(365);

    private final Function<YamlNode, Path> path;
    private final Optional<Recipes> recipes;

    /** {@code recipes} is empty if they could not be loaded. */
    ReleasesReader(Function<YamlNode, Path> path, Optional<Recipes> recipes) {
        this.path = path;
        this.recipes = recipes;
    }

    ReleaseSettings read(YamlMap root) {
        Optional<YamlMap> map = root.get("releases").map(YamlNode::map);
        map.ifPresent(m -> m.allowOnly("check", "mirror", "keys", "github", "insecure_registries"));
        Function<String, Optional<YamlNode>> value = key -> map.flatMap(m -> m.get(key));
        Optional<YamlMap> github = value.apply("github").map(YamlNode::map);
        github.ifPresent(m -> m.allowOnly("api", "token"));
        return new ReleaseSettings(
                value.apply("check").map(n -> time(n, Duration.ofSeconds(10))),
                value.apply("mirror")
                        .flatMap(n -> n.word().contains("://")
                                ? url(n)
                                : Optional.of(directory(path.apply(n).toUri()))),
                value.apply("keys").map(n -> keys(n.map())).orElse(Map.of()),
                github.flatMap(m -> m.get("api")).flatMap(ReleasesReader::url).orElse(ReleaseSettings.NONE.githubApi()),
                github.flatMap(m -> m.get("token"))
                        .map(new SecretReader(path)::line)
                        .orElse(""),
                value.apply("insecure_registries")
                        .map(n -> n.list(YamlNode::word))
                        .orElse(List.of()),
                root.get("policies").map(n -> policies(n.map())).orElse(Map.of()));
    }

    private static Optional<URI> url(YamlNode node) {
        Optional<URI> url = UrlReader.secret(node, node.word());
        if (url.filter(u -> u.getUserInfo() != null || u.getQuery() != null || u.getFragment() != null)
                .isPresent()) {
            node.problem("expected a URL without a password or a query");
        }
        return url.map(ReleasesReader::directory);
    }

    private static URI directory(URI url) {
        return url.toString().endsWith("/") ? url : URI.create(url + "/");
    }

    private Map<String, ByteString> keys(YamlMap map) {
        Map<String, ByteString> keys = new TreeMap<>();
        for (String product : map.keys()) {
            YamlNode file = map.require(product);
            if (recipes.filter(all -> all.find(product).isEmpty()).isPresent()) {
                map.problems().add(map.at(product), "there is no recipe '" + product + "'");
            }
            try {
                ByteString bytes = ByteString.copyFrom(InputFiles.bytes(path.apply(file), MAX_KEY_BYTES));
                var unused = new PinnedKeys(bytes);
                keys.put(product, bytes);
            } catch (IOException e) {
                file.problem("the key file cannot be used: " + e.getMessage());
            }
        }
        return Map.copyOf(keys);
    }

    private static Map<String, ReleasePolicy> policies(YamlMap map) {
        Map<String, ReleasePolicy> policies = new TreeMap<>();
        map.keys()
                .forEach(cluster ->
                        policies.put(cluster, policy(map.require(cluster).map())));
        for (String cluster : map.keys()) {
            if (!Names.valid(cluster)) {
                map.problems().add(map.at(cluster), "'" + cluster + "' is not the name of a cluster: " + Names.RULE);
            }
            UnaryOperator<String> earlier = name -> Optional.ofNullable(policies.get(name))
                    .flatMap(ReleasePolicy::after)
                    .map(ReleasePolicy.Trial::cluster)
                    .orElse("");
            if (Stream.iterate(earlier.apply(cluster), earlier)
                    .limit(policies.size())
                    .anyMatch(cluster::equals)) {
                map.problems().add(map.at(cluster), "cluster " + cluster + " would wait for itself; check 'after'");
            }
        }
        return Map.copyOf(policies);
    }

    private static ReleasePolicy policy(YamlMap map) {
        map.allowOnly("window", "apply", "min_age", "after", "allow_partial_rollback");
        Optional<YamlMap> after = map.get("after").map(YamlNode::map);
        after.ifPresent(m -> m.allowOnly("cluster", "for"));
        return new ReleasePolicy(
                map.require("window").word(),
                map.require("apply", "apply: patch").oneOf("patch", "all").equals("patch"),
                map.get("min_age").map(n -> time(n, Duration.ZERO)).orElse(Duration.ZERO),
                after.map(m -> new ReleasePolicy.Trial(
                        ConfigReader.name(m.require("cluster")), time(m.require("for", "for: 3d"), Duration.ZERO))),
                map.get("allow_partial_rollback").map(YamlNode::bool).orElse(false));
    }

    private static Duration time(YamlNode node, Duration min) {
        String text = node.word();
        Optional<Duration> time = (text.matches("\\d{1,9}d")
                        ? Optional.of(Duration.ofDays(Long.parseLong(text.replace("d", ""))))
                        : Units.duration(text))
                .filter(t -> t.compareTo(min) >= 0 && t.compareTo(YEAR) <= 0);
        if (time.isEmpty() && !text.isEmpty()) {
            node.problem("expected a duration such as 7d or 12h, from " + Units.format(min) + " to 365d, found '" + text
                    + "'");
        }
        return time.orElse(min);
    }
}

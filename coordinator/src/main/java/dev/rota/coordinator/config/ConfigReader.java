package dev.rota.coordinator.config;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.config.CoordinatorConfig.FailureDetection;
import dev.rota.coordinator.config.CoordinatorConfig.Listen;
import dev.rota.coordinator.config.CoordinatorConfig.Member;
import dev.rota.coordinator.config.CoordinatorConfig.Tls;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.security.Names;
import dev.rota.coordinator.security.WebOrigin;
import dev.rota.input.YamlFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads one configuration file. */
final class ConfigReader {
    private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(5);
    private static final Duration DEFAULT_OBSERVE = Duration.ofSeconds(30);
    private static final Duration DEFAULT_SKEW = Duration.ofSeconds(5);

    private final Path file;

    ConfigReader(Path file) {
        this.file = file.toAbsolutePath().normalize();
    }

    CoordinatorConfig read() {
        YamlNode root = YamlFiles.read(file);
        YamlMap map = root.map();
        map.allowOnly(
                "name",
                "data",
                "listen",
                "tls",
                "recipes",
                "heartbeat",
                "observe",
                "coordinators",
                "failure_detection",
                "clock_skew",
                "commands",
                "notifications",
                "review",
                "web",
                "oidc",
                "metrics",
                "releases",
                "policies",
                "backups",
                "clusters");
        String name = name(map.require("name"));
        Path data = path(map.require("data"));
        Listen listen = listen(map.require("listen"));
        Tls tls = tls(map, data);
        Duration heartbeat =
                duration(map, "heartbeat", DEFAULT_HEARTBEAT, Duration.ofMillis(100), Duration.ofMinutes(5));
        Duration observe = duration(map, "observe", DEFAULT_OBSERVE, Duration.ofMillis(100), Duration.ofHours(1));
        Duration clockSkew = duration(map, "clock_skew", DEFAULT_SKEW, Duration.ofMillis(500), Duration.ofMinutes(5));
        Optional<Recipes> recipes = recipes(map);
        ReviewRule review = InventoryReader.review(map, ReviewRule.PASSAGES);
        InventoryReader clusters = new InventoryReader(recipes, review, new SecretReader(this::path));
        Inventory inventory = map.get("clusters").map(clusters::read).orElse(new Inventory(List.of()));
        List<Member> coordinators = map.get("coordinators")
                .map(list -> new CoordinatorsReader().read(list, name))
                .orElse(List.of());
        FailureDetection detection =
                map.get("failure_detection").map(ConfigReader::detection).orElse(FailureDetection.NORMAL);
        Map<String, NamedCommand> commands =
                map.get("commands").map(CommandsReader::read).orElse(Map.of());
        List<NotificationTarget> notifications = map.get("notifications")
                .map(list -> new NotificationsReader(this::path, inventory).read(list))
                .orElse(List.of());
        Optional<CoordinatorConfig.Web> web = map.get("web").map(node -> web(node.map(), tls));
        Optional<ProviderSettings> oidc = map.get("oidc").map(node -> new ProviderReader(this::path).read(node.map()));
        Optional<Listen> metrics = map.get("metrics").map(node -> metrics(node.map()));
        ReleaseSettings releases = new ReleasesReader(this::path, recipes).read(map);
        CopyPolicy.Table copies = CopiesReader.read(map);
        root.problems().throwIfAny();
        return new CoordinatorConfig(
                name,
                data,
                listen,
                tls,
                recipes.orElseThrow(),
                heartbeat,
                observe,
                inventory,
                coordinators,
                detection,
                clockSkew,
                clusters.checks(),
                commands,
                notifications,
                review,
                web,
                oidc,
                metrics,
                releases,
                copies,
                file,
                SharedSettings.digests(map, this::path));
    }

    static String name(YamlNode node) {
        String name = node.word();
        if (!name.isEmpty() && !Names.valid(name)) {
            node.problem("'" + name + "' is not a valid name: " + Names.RULE);
        }
        return name;
    }

    private Path path(YamlNode node) {
        return YamlFiles.path(file.resolveSibling(""), node);
    }

    private static FailureDetection detection(YamlNode node) {
        return node.oneOf("normal", "fast").equals("fast") ? FailureDetection.FAST : FailureDetection.NORMAL;
    }

    static Listen listen(YamlNode node) {
        String text = node.word();
        Optional<Listen> listen = Listen.parse(text);
        if (listen.isEmpty() && !text.isEmpty()) {
            node.problem("expected host:port, [address]:port for IPv6, found '" + text + "'");
        }
        return listen.orElse(new Listen("", 0));
    }

    private Tls tls(YamlMap map, Path data) {
        Path own = data.resolve("tls");
        Tls defaults = new Tls(own.resolve("ca.pem"), own.resolve("cert.pem"), own.resolve("key.pem"));
        return map.get("tls")
                .map(YamlNode::map)
                .map(files -> {
                    files.allowOnly("ca", "cert", "key");
                    return new Tls(
                            files.get("ca").map(this::path).orElse(defaults.ca()),
                            files.get("cert").map(this::path).orElse(defaults.certificate()),
                            files.get("key").map(this::path).orElse(defaults.key()));
                })
                .orElse(defaults);
    }

    private CoordinatorConfig.Web web(YamlMap map, Tls own) {
        map.allowOnly("listen", "url", "cert", "key");
        boolean separate = map.get("cert").isPresent() || map.get("key").isPresent();
        return new CoordinatorConfig.Web(
                listen(map.require("listen")),
                map.get("url").map(ConfigReader::origin),
                separate ? path(map.require("cert")) : own.certificate(),
                separate ? path(map.require("key")) : own.key());
    }

    private static String origin(YamlNode node) {
        String text = node.word();
        Optional<String> origin = WebOrigin.parse(text);
        if (origin.isEmpty() && !text.isEmpty()) {
            node.problem("expected https://HOST or https://HOST:PORT without a path, found '" + text + "'");
        }
        return origin.orElse("");
    }

    private static Listen metrics(YamlMap map) {
        map.allowOnly("listen");
        return listen(map.require("listen"));
    }

    private static Duration duration(YamlMap map, String key, Duration byDefault, Duration min, Duration max) {
        return map.get(key).map(node -> node.duration(min, max)).orElse(byDefault);
    }

    private Optional<Recipes> recipes(YamlMap map) {
        Optional<Path> directory = map.get("recipes").map(this::path);
        if (directory.isPresent() && !Files.isDirectory(directory.get())) {
            map.problems().add(map.at("recipes"), directory.get() + " is not a directory");
            return Optional.empty();
        }
        try {
            return Optional.of(Recipes.load(directory.orElse(null)));
        } catch (ConfigException broken) {
            map.problems().add(map.at("recipes"), "a recipe cannot be used:\n" + broken.getMessage());
            return Optional.empty();
        }
    }
}

package dev.rota.coordinator.config;

import dev.rota.contract.template.Template;
import dev.rota.contract.yaml.Nearest;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.codec.notification.BuiltInTemplate;
import dev.rota.coordinator.codec.notification.CustomTemplate;
import dev.rota.coordinator.codec.notification.NotificationFields;
import dev.rota.coordinator.codec.notification.NotificationTemplate;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.security.Names;
import dev.rota.internal.CommandDefinition;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads the notification targets under {@code notifications}. */
final class NotificationsReader {
    private static final int MAX_TARGETS = 20;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
    /** Bounded because an operator who sends a test notification waits for the result. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(20);

    private final SecretReader secrets;
    private final Inventory inventory;

    /** {@code path} resolves a path in the configuration file. */
    NotificationsReader(Function<YamlNode, Path> path, Inventory inventory) {
        this.secrets = new SecretReader(path);
        this.inventory = inventory;
    }

    List<NotificationTarget> read(YamlNode node) {
        YamlMap byName = node.map();
        if (byName.keys().size() > MAX_TARGETS) {
            node.problem("expected at most " + MAX_TARGETS + " notification targets, found "
                    + byName.keys().size());
        }
        List<NotificationTarget> all = new ArrayList<>();
        for (String name : byName.keys()) {
            if (!Names.valid(name)) {
                byName.problems().add(byName.at(name), "'" + name + "' is not a valid name: " + Names.RULE);
            }
            all.add(target(name, byName.require(name)));
        }
        return all;
    }

    private NotificationTarget target(String name, YamlNode node) {
        YamlMap map = node.map();
        boolean runs = map.has("run");
        if (node.isMap() && runs == map.has("url")) {
            node.problem("'" + name + "' needs exactly one of url, run");
        } else if (runs) {
            map.allowOnly("run", "events", "clusters", "timeout");
        } else {
            map.allowOnly("url", "headers", "template", "body", "events", "clusters", "timeout");
        }
        return new NotificationTarget(
                name,
                runs ? new NotificationTarget.Run(CommandDefinition.words(map.require("run"))) : web(map),
                map.get("events").map(NotificationsReader::events).orElseGet(NotificationTarget::everything),
                map.get("clusters").map(this::clusters).orElseGet(TreeSet::new),
                map.get("timeout")
                        .map(n -> n.duration(MIN_TIMEOUT, MAX_TIMEOUT))
                        .orElse(DEFAULT_TIMEOUT));
    }

    private NotificationTarget.Way web(YamlMap map) {
        Optional<URI> url = map.get("url").flatMap(this::url);
        if (map.has("template") && map.has("body")) {
            map.require("body").problem("template and body exclude each other; give only one");
        }
        NotificationTemplate template = map.get("body")
                .<NotificationTemplate>map(this::own)
                .or(() -> map.get("template")
                        .map(n -> n.oneOf(BuiltInTemplate.labels()))
                        .flatMap(BuiltInTemplate::of))
                .orElse(BuiltInTemplate.JSON);
        SortedMap<String, String> headers = map.get("headers")
                .map(n -> HeadersReader.read(n, secrets::line))
                .orElseGet(TreeMap::new);
        // A placeholder for an invalid target. A configuration with errors is never used.
        return url.<NotificationTarget.Way>map(u -> new NotificationTarget.Web(u, headers, template))
                .orElseGet(() -> new NotificationTarget.Run(List.of()));
    }

    private CustomTemplate own(YamlNode node) {
        String text = secrets.text(node);
        try {
            Set<String> parts =
                    NotificationFields.of(Notification.test("", Instant.EPOCH)).keySet();
            Template.names(text).stream()
                    .filter(name -> !parts.contains(name))
                    .forEach(name -> node.problem("unknown value '${" + name + "}'" + Nearest.hint(name, parts)
                            + " Known here: " + String.join(", ", parts)));
            if (!text.isEmpty() && parts.containsAll(Template.names(text))) {
                new CustomTemplate(text).problem().ifPresent(node::problem);
            }
        } catch (IllegalArgumentException e) {
            node.problem(String.valueOf(e.getMessage()));
        }
        return new CustomTemplate(text);
    }

    private Optional<URI> url(YamlNode node) {
        Optional<URI> url = UrlReader.secret(node, secrets.line(node));
        if (url.filter(u -> u.getUserInfo() != null).isPresent()) {
            node.problem("the URL must not contain a user or password: use an Authorization header");
            return Optional.empty();
        }
        return url;
    }

    private static SortedSet<NotificationKind> events(YamlNode node) {
        SortedSet<NotificationKind> all = new TreeSet<>();
        List<String> choice = NotificationKind.choice();
        for (YamlNode each : node.list()) {
            NotificationKind.of(each.oneOf(choice.toArray(String[]::new))).ifPresent(all::add);
        }
        if (node.isList() && node.list().isEmpty()) {
            node.problem("no event is selected; expected some of " + String.join(", ", choice));
        }
        return all;
    }

    private SortedSet<String> clusters(YamlNode node) {
        SortedSet<String> all = new TreeSet<>();
        List<String> known =
                inventory.clusters().stream().map(Inventory.Cluster::name).toList();
        for (YamlNode each : node.list()) {
            String name = each.word();
            if (!name.isEmpty() && !known.contains(name)) {
                each.problem("unknown cluster '" + name + "'" + Nearest.hint(name, known)
                        + "; if its nodes are added at run time, list it under clusters as '" + name + ": {}'");
            }
            all.add(name);
        }
        if (node.isList() && node.list().isEmpty()) {
            node.problem("no cluster is listed; omit the key to select all clusters");
        }
        return all;
    }
}

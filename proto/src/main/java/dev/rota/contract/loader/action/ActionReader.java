package dev.rota.contract.loader.action;

import dev.rota.contract.action.Work;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads an action's work: the key that names its kind, and that kind's settings. */
final class ActionReader {
    /** The keys that every action may have in addition to its kind. */
    static final List<String> GUARDS =
            List.of("title", "unless", "until", "alive", "stalled", "within", "every", "when");

    private static final List<String> KINDS = List.of(
            "run", "fetch", "unpack", "link", "copy", "archive", "restore", "remove", "service", "proxy", "http",
            "wait", "package", "compose");
    private static final int MAX_KEEP = 1000;
    private static final int DEFAULT_KEEP = 3;

    private final TemplateCheck templates;
    private final RequestReader requests;

    ActionReader(TemplateCheck templates) {
        this.templates = templates;
        this.requests = new RequestReader(templates);
    }

    /** The work of one item of {@code do}; {@link Work.Wait} when it could not be read. */
    Work work(YamlNode node) {
        return RequestReader.kind(
                        node.map(), "an action", KINDS, RequestReader.concat(GUARDS, RequestReader.ACTION_KEYS))
                .map(kind -> work(node.map(), kind))
                .orElseGet(Work.Wait::new);
    }

    private Work work(YamlMap map, String kind) {
        List<String> keys = RequestReader.concat(List.of(kind), GUARDS);
        map.allowOnly((kind.equals("run") ? RequestReader.concat(keys, RequestReader.ACTION_KEYS) : keys)
                .toArray(String[]::new));
        YamlNode node = map.require(kind);
        return switch (kind) {
            case "run" -> requests.run(map);
            case "http" -> requests.http(node);
            case "proxy" -> new ProxyReader(templates).read(node);
            case "fetch" -> {
                node.oneOf("artifact");
                yield new Work.Fetch();
            }
            case "unpack" -> {
                node.map().allowOnly("from", "to");
                yield new Work.Unpack(path(node, "from"), path(node, "to"));
            }
            case "link" -> {
                node.map().allowOnly("path", "to");
                yield new Work.Link(path(node, "path"), path(node, "to"));
            }
            case "copy" -> {
                node.map().allowOnly("from", "to");
                yield new Work.Copy(path(node, "from"), path(node, "to"));
            }
            case "archive" -> {
                node.map().allowOnly("paths", "to");
                yield new Work.Archive(paths(node), path(node, "to"));
            }
            case "restore" -> {
                node.map().allowOnly("from", "to", "against");
                yield new Work.Restore(
                        path(node, "from"),
                        path(node, "to"),
                        node.map().get("against").map(templates::paths).orElse(List.of()));
            }
            case "remove" -> {
                node.map().allowOnly("paths", "keep");
                yield new Work.Remove(
                        paths(node),
                        node.map().get("keep").map(n -> n.integer(0, MAX_KEEP)).orElse(0));
            }
            case "package" -> packages(node.map());
            case "compose" -> new ComposeReader(templates).action(node);
            case "service" -> service(node);
            default -> waiting(map, node);
        };
    }

    private Work packages(YamlMap map) {
        Work.Packages.Operation operation = Work.Packages.Operation.valueOf(
                map.require("do").oneOf("stage", "install", "clean").toUpperCase(Locale.ROOT));
        switch (operation) {
            case STAGE -> map.allowOnly("do", "name", "to");
            case INSTALL -> map.allowOnly("do", "name");
            case CLEAN -> map.allowOnly("do", "name", "keep");
        }
        return new Work.Packages(
                operation,
                templates.word(map.require("name")),
                map.get("to").map(templates::path),
                map.get("keep").map(n -> n.integer(1, MAX_KEEP)).orElse(DEFAULT_KEEP));
    }

    private Work service(YamlNode node) {
        YamlMap map = node.map();
        List<String> forms =
                List.of("unit", "start", "stop").stream().filter(map::has).toList();
        if (forms.size() != 1) {
            map.problem("a service has exactly one of unit, start, stop");
            return new Work.Wait();
        }
        return switch (forms.get(0)) {
            case "unit" -> {
                map.allowOnly("unit", "do");
                Work.Service.Verb verb = Work.Service.Verb.valueOf(
                        map.require("do").oneOf("start", "stop", "reload").toUpperCase(Locale.ROOT));
                yield service(templates.word(map.require("unit")), verb, List.of(), Optional.empty(), map);
            }
            case "start" -> {
                map.allowOnly("start", "pid", "log", "dir");
                String pid = templates.path(map.require("pid"));
                List<String> command = templates.words(map.require("start"));
                yield service("", Work.Service.Verb.START, command, Optional.of(pid), map);
            }
            default -> {
                map.allowOnly("stop");
                String pid = templates.path(map.require("stop"));
                yield service("", Work.Service.Verb.STOP, List.of(), Optional.of(pid), map);
            }
        };
    }

    private Work service(String unit, Work.Service.Verb verb, List<String> command, Optional<String> pid, YamlMap map) {
        return new Work.Service(
                unit,
                verb,
                command,
                pid,
                map.get("log").map(templates::path),
                map.get("dir").map(templates::path));
    }

    private static Work waiting(YamlMap map, YamlNode node) {
        if (!node.bool()) {
            node.problem("write 'wait: true'");
        }
        if (!map.has("until")) {
            node.problem("a wait needs 'until'");
        }
        return new Work.Wait();
    }

    private String path(YamlNode node, String key) {
        return templates.path(node.map().require(key));
    }

    private List<String> paths(YamlNode node) {
        return templates.paths(node.map().require("paths"));
    }
}

package dev.rota.contract.loader.action;

import dev.rota.contract.action.Condition;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the conditions of {@code health}, {@code smoke}, {@code unless} and {@code until}. */
public final class ConditionReader {
    private static final List<String> KINDS = List.of(
            "run", "http", "tcp", "file", "members", "process", "link", "version", "free", "backup_fits", "compose");
    private static final List<String> OTHERS =
            RequestReader.concat(RequestReader.RUN_KEYS, List.of("open", "exists", "to", "at_least"));
    private static final int MAX_SMOKE_TESTS = 32;
    private static final int MAX_NAME = 100;
    /** A placeholder for an invalid condition. A recipe that contains one is rejected. */
    private static final Condition UNREADABLE = new Condition.FileThere("/", true);

    private final TemplateCheck templates;
    private final RequestReader requests;
    private final boolean membersKnown;

    public ConditionReader(TemplateCheck templates, boolean membersKnown) {
        this.templates = templates;
        this.requests = new RequestReader(templates);
        this.membersKnown = membersKnown;
    }

    /** At least one condition. */
    public List<Condition> list(YamlNode node) {
        if (node.isList() && node.list().isEmpty()) {
            node.problem("expected at least one condition");
        }
        return node.list(item -> read(item.map()));
    }

    /** The tests of a list that follows earlier ones. A test without a title is named by its position. */
    public List<SmokeTest> smokeTests(YamlNode list, List<SmokeTest> earlier) {
        List<SmokeTest> all = new ArrayList<>(earlier);
        for (YamlNode item : list.list()) {
            YamlMap map = item.map();
            String name = map.get("title").map(YamlNode::word).orElse("test " + (all.size() + 1));
            if (name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
                map.problem("a title is one line of at most " + MAX_NAME + " characters");
            } else if (all.stream().anyMatch(test -> test.name().equals(name))) {
                map.problem("there is already a smoke test '" + name + "'; choose another title");
            }
            all.add(new SmokeTest(
                    name,
                    read(map.without("title", "when")),
                    map.get("when").map(templates::matches).orElse(Map.of())));
        }
        if (all.size() > MAX_SMOKE_TESTS) {
            list.problem("a node may have at most " + MAX_SMOKE_TESTS + " smoke tests, with those of its recipe");
        }
        return List.copyOf(all.subList(earlier.size(), all.size()));
    }

    private Condition read(YamlMap map) {
        return RequestReader.kind(map, "a condition", KINDS, OTHERS)
                .map(kind -> read(map, kind))
                .orElse(UNREADABLE);
    }

    private Condition read(YamlMap map, String kind) {
        return switch (kind) {
            case "run" -> {
                map.allowOnly(RequestReader.concat(List.of("run"), RequestReader.RUN_KEYS)
                        .toArray(String[]::new));
                yield new Condition.CommandAnswers(requests.run(map));
            }
            case "http" -> {
                map.allowOnly("http");
                yield new Condition.HttpAnswers(requests.http(map.require("http")));
            }
            case "tcp" -> {
                map.allowOnly("tcp", "open");
                yield new Condition.TcpPort(templates.address(map.require("tcp")), flag(map, "open"));
            }
            case "file" -> {
                map.allowOnly("file", "exists");
                yield new Condition.FileThere(templates.path(map.require("file")), flag(map, "exists"));
            }
            case "members" -> {
                map.allowOnly("members");
                yield members(map.require("members"));
            }
            case "process" -> {
                map.allowOnly("process");
                yield process(map.require("process"));
            }
            case "link" -> {
                map.allowOnly("link", "to");
                yield new Condition.LinkPoints(templates.path(map.require("link")), templates.path(map.require("to")));
            }
            case "version" -> {
                map.allowOnly("version");
                yield new Condition.VersionRuns(templates.word(map.require("version")));
            }
            case "compose" -> {
                map.allowOnly("compose");
                yield new ComposeReader(templates).condition(map.require("compose"));
            }
            case "backup_fits" -> {
                map.allowOnly("backup_fits");
                yield new Condition.BackupFits(templates.paths(map.require("backup_fits")));
            }
            default -> {
                map.allowOnly("free", "at_least");
                yield new Condition.DiskFree(
                        templates.path(map.require("free")),
                        map.require("at_least").size());
            }
        };
    }

    private Condition members(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("has", "lacks");
        if (!membersKnown) {
            node.problem("a condition on members needs the recipe's 'members' query");
        }
        if (map.has("has") == map.has("lacks")) {
            map.problem("expected either has or lacks");
        }
        Optional<YamlNode> name = map.get("has").or(() -> map.get("lacks"));
        return new Condition.MemberListed(name.map(templates::word).orElse(""), map.has("has"));
    }

    private Condition process(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("pid", "command", "runs");
        if (map.has("pid") == map.has("command")) {
            map.problem("expected either pid or command");
        }
        return new Condition.ProcessRuns(
                map.get("pid").map(templates::path),
                map.get("command").map(command -> templates.pattern(command)),
                flag(map, "runs"));
    }

    private static boolean flag(YamlMap map, String key) {
        return map.get(key).map(YamlNode::bool).orElse(true);
    }
}

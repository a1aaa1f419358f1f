package dev.rota.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.wire.operator.v1.HttpCheck;
import dev.rota.wire.operator.v1.Script;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptCheck;
import dev.rota.wire.operator.v1.ScriptCommand;
import dev.rota.wire.operator.v1.ScriptProblem;
import dev.rota.wire.operator.v1.ScriptStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed script file, with source positions for error messages.
 *
 * @param script the script; steps that failed to parse have no task
 * @param problems the file's own errors, in file order
 * @param unread numbers of the steps that failed to parse
 */
public record ScriptFile(Script script, List<ScriptProblem> problems, Set<Integer> unread, YamlMap file) {
    private static final int MAX_STEPS = 100;
    private static final Duration LONGEST = Duration.ofHours(24);
    private static final List<String> TASKS = Stream.concat(
                    Stream.of("announce", "check", "manual", "run", "wait"), OperationReader.OPERATIONS.stream())
            .sorted()
            .toList();
    private static final String[] KEYS = Stream.concat(TASKS.stream(), Stream.of("on-failure", "only-if", "title"))
            .toArray(String[]::new);
    private static final Pattern PLACED = Pattern.compile("(?s)(?:.*?:)?(\\d+):(\\d+): (.*)");

    /**
     * Parses the text of a script.
     *
     * @throws ConfigException if it is not YAML
     */
    public static ScriptFile parse(String text) {
        return read(YamlDocument.parse(text, "script"));
    }

    /** The caller reports the problems. */
    public static ScriptFile read(YamlNode root) {
        YamlMap file = root.map();
        file.allowOnly("name", "in-window", "at-close", "repeat", "steps", "finally");
        Script.Builder script = Script.newBuilder().setName(file.require("name").word());
        file.get("in-window").ifPresent(window -> script.setInWindow(window.word()));
        file.get("at-close").ifPresent(what -> script.setAtClose(what.oneOf("finish", "rollback", "hold")));
        file.get("repeat").ifPresent(repeat -> script.setRepeat(repeat.bool()));
        List<YamlNode> steps = new ArrayList<>(file.require("steps").list());
        int beforeFinally = steps.size();
        file.get("finally").ifPresent(last -> steps.addAll(last.list()));
        if (steps.size() > MAX_STEPS) {
            file.require("steps").problem("a script may contain at most " + MAX_STEPS + " steps, not " + steps.size());
        }
        Set<Integer> unread = new HashSet<>();
        Problems problems = root.problems();
        for (int number = 1; number <= Math.min(MAX_STEPS, steps.size()); number++) {
            int before = problems.lines().size();
            ScriptStep read = step(steps.get(number - 1));
            if (problems.lines().size() > before) {
                unread.add(number);
                read = ScriptStep.getDefaultInstance();
            }
            if (number <= beforeFinally) {
                script.addSteps(read);
            } else {
                script.addFinallySteps(read);
            }
        }
        return new ScriptFile(
                script.build(),
                problems.lines().stream().map(ScriptFile::problem).toList(),
                unread,
                file);
    }

    private static ScriptStep step(YamlNode node) {
        YamlMap map = node.map();
        ScriptStep.Builder step = ScriptStep.newBuilder();
        map.allowOnly(KEYS);
        map.get("title").ifPresent(title -> step.setTitle(title.word()));
        map.get("only-if").ifPresent(check -> step.setOnlyIf(check(check)));
        map.get("on-failure")
                .ifPresent(what -> step.setGoOn(what.oneOf("stop", "continue").equals("continue")));
        List<String> tasks = map.keys().stream().filter(TASKS::contains).toList();
        if (tasks.size() != 1) {
            map.problem("a step needs exactly one of " + String.join(", ", TASKS)
                    + (tasks.isEmpty() ? "; found none" : "; found " + String.join(" and ", tasks)));
            return step.build();
        }
        String task = tasks.get(0);
        YamlNode value = map.require(task);
        switch (task) {
            case "announce" -> step.setAnnounce(value.word());
            case "check" -> step.setCheck(check(value));
            case "manual" -> step.setManual(value.word());
            case "run" -> step.setRun(command(value));
            case "wait" ->
                step.setWaitMs(value.duration(Duration.ofSeconds(1), LONGEST).toMillis());
            default ->
                step.setOperation(OperationReader.read(OperationKind.of(task).orElseThrow(), value));
        }
        return step.build();
    }

    private static ScriptCommand command(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("command", "undo", "cluster", "nodes", "exclude");
        ScriptCommand.Builder command =
                ScriptCommand.newBuilder().setCommand(map.require("command").word());
        map.get("undo").ifPresent(undo -> command.setUndo(undo.word()));
        map.get("cluster").ifPresent(cluster -> command.setCluster(cluster.word()));
        map.get("exclude").ifPresent(nodes -> command.addAllExclude(names(nodes)));
        map.get("nodes").ifPresent(nodes -> {
            if (command.addAllNodes(names(nodes)).getNodesCount() == 0) {
                nodes.problem("nodes needs at least one name; omit it to work on all nodes");
            }
        });
        return command.build();
    }

    /** Accepts the same forms as an operation's options: a list, or names separated by commas. */
    private static List<String> names(YamlNode node) {
        return node.isList()
                ? node.list(YamlNode::word)
                : Stream.of(node.word().split(",", -1)).map(String::strip).toList();
    }

    private static ScriptCheck check(YamlNode node) {
        YamlMap map = node.map();
        ScriptCheck.Builder check = ScriptCheck.newBuilder();
        map.get("within")
                .ifPresent(time ->
                        check.setWithinMs(time.duration(Duration.ZERO, LONGEST).toMillis()));
        if (map.has("command")) {
            map.allowOnly("command", "within");
            return check.setCommand(map.require("command").word()).build();
        }
        map.allowOnly("http", "status", "contains", "within", "command");
        if (!map.has("http")) {
            map.problem(
                    "a check needs http: ADDRESS, or command: NAME of a command in the coordinators' configuration");
            return check.build();
        }
        HttpCheck.Builder http =
                HttpCheck.newBuilder().setUrl(map.require("http").word());
        map.get("status")
                .ifPresent(status ->
                        http.addAllStatus(status.isList() ? status.list(YamlNode::word) : List.of(status.word())));
        map.get("contains").ifPresent(text -> http.setContains(text.word()));
        return check.setHttp(http).build();
    }

    /** The coordinator's answer with the file's own problems, and with source positions. */
    public ScriptAnswer placed(ScriptAnswer answer) {
        return answer.toBuilder()
                .clearProblems()
                .addAllProblems(placed(answer.getProblemsList()))
                .clearWarnings()
                .addAllWarnings(
                        answer.getWarningsList().stream().map(this::placed).toList())
                .build();
    }

    /** Adds the coordinator's problems to the file's own, with source positions. Omits those about steps that failed to parse. */
    private List<ScriptProblem> placed(List<ScriptProblem> found) {
        List<ScriptProblem> all = new ArrayList<>(problems);
        found.stream()
                .filter(p -> !unread.contains(p.getStep()))
                .map(this::placed)
                .forEach(all::add);
        all.sort((a, b) -> a.getLine() != b.getLine() ? a.getLine() - b.getLine() : a.getColumn() - b.getColumn());
        return all;
    }

    /** Adds the source position. */
    private ScriptProblem placed(ScriptProblem found) {
        return at(place(found)).toBuilder().mergeFrom(found).build();
    }

    private String place(ScriptProblem problem) {
        List<YamlNode> steps = Stream.of("steps", "finally")
                .flatMap(key -> file.get(key).stream())
                .filter(YamlNode::isList)
                .flatMap(list -> list.list().stream())
                .toList();
        YamlMap map = problem.getStep() == 0 || problem.getStep() > steps.size()
                ? file
                : steps.get(problem.getStep() - 1).map();
        String at = map.at();
        for (String key : problem.getKey().split("\\.", -1)) {
            at = map.at(key);
            if (map.get(key).filter(YamlNode::isMap).isEmpty()) {
                return at;
            }
            map = map.require(key).map();
        }
        return at;
    }

    private static ScriptProblem at(String place) {
        return problem(place + ": ");
    }

    /** Reads {@code FILE:LINE:COLUMN: SENTENCE}. */
    public static ScriptProblem problem(String line) {
        Matcher placed = PLACED.matcher(line);
        return placed.matches()
                ? ScriptProblem.newBuilder()
                        .setLine(Integer.parseInt(placed.group(1)))
                        .setColumn(Integer.parseInt(placed.group(2)))
                        .setSentence(String.valueOf(placed.group(3)))
                        .build()
                : ScriptProblem.newBuilder().setSentence(line).build();
    }
}

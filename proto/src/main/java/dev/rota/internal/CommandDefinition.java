package dev.rota.internal;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An entry of the section {@code commands}, which coordinators and agents share. Scripts and plans name a command; only this entry says
 * what it executes.
 *
 * @param run the program and its arguments
 * @param repeatable whether it may be run again when its outcome is unknown
 * @param user the system user that runs it; empty for the program's own
 */
public record CommandDefinition(List<String> run, Duration timeout, boolean repeatable, String user) {

    public static final int MAX_COMMANDS = 100;

    /** In a plan's options, this name turns a cluster's default command off. */
    public static final String NONE = "none";

    private static final int MAX_WORDS = 100;
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(50);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(24);

    public CommandDefinition {
        run = List.copyOf(run);
    }

    /** Reads the section. Only a program that can switch users passes {@code withUser}. */
    public static SortedMap<String, CommandDefinition> read(YamlNode section, Duration usualTimeout, boolean withUser) {
        YamlMap all = section.map();
        SortedMap<String, CommandDefinition> commands = new TreeMap<>();
        for (String name : all.keys()) {
            if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
                all.problems()
                        .add(
                                all.at(name),
                                "'" + name
                                        + "' is not a valid name: 1 to 63 letters, digits, '.', '_' or '-', the first a letter or digit");
            }
            YamlMap map = all.require(name).map();
            if (withUser) {
                map.allowOnly("run", "timeout", "repeatable", "user");
            } else {
                map.allowOnly("run", "timeout", "repeatable");
            }
            commands.put(
                    name,
                    new CommandDefinition(
                            words(map.require("run")),
                            map.get("timeout")
                                    .map(n -> n.duration(MIN_TIMEOUT, MAX_TIMEOUT))
                                    .orElse(usualTimeout),
                            map.get("repeatable").map(YamlNode::bool).orElse(false),
                            map.get("user").map(YamlNode::word).orElse("")));
        }
        if (commands.size() > MAX_COMMANDS) {
            section.problem("expected at most " + MAX_COMMANDS + " commands, found " + commands.size());
        }
        return commands;
    }

    /** Reads a local program and its arguments. */
    public static List<String> words(YamlNode node) {
        List<String> words = node.list(YamlNode::string);
        if (node.isList() && (words.isEmpty() || words.get(0).isBlank() || words.size() > MAX_WORDS)) {
            node.problem("expected a program and its arguments, at most " + MAX_WORDS + " words");
        }
        return words;
    }
}

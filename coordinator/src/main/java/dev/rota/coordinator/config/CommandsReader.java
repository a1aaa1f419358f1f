package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.security.Names;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Reads {@code commands}, the named commands available to scripts. */
final class CommandsReader {
    private static final int MAX_COMMANDS = 100;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(50);
    /** Longer commands would delay probes and blockers, because only a few checks run at a time. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    private CommandsReader() {}

    static Map<String, NamedCommand> read(YamlNode node) {
        YamlMap all = node.map();
        Map<String, NamedCommand> commands = new TreeMap<>();
        for (String name : all.keys()) {
            if (!Names.valid(name)) {
                all.problems().add(all.at(name), "'" + name + "' is not a valid name: " + Names.RULE);
            }
            YamlMap map = all.require(name).map();
            map.allowOnly("run", "timeout");
            commands.put(
                    name,
                    new NamedCommand(
                            ChecksReader.run(map.require("run")),
                            map.get("timeout")
                                    .map(n -> n.duration(MIN_TIMEOUT, MAX_TIMEOUT))
                                    .orElse(DEFAULT_TIMEOUT)));
        }
        if (commands.size() > MAX_COMMANDS) {
            node.problem("expected at most " + MAX_COMMANDS + " commands, found " + commands.size());
        }
        return commands;
    }
}

package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.internal.CommandDefinition;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Reads {@code commands}, the named commands available to scripts. */
final class CommandsReader {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private CommandsReader() {}

    static Map<String, NamedCommand> read(YamlNode node) {
        Map<String, NamedCommand> commands = new TreeMap<>();
        CommandDefinition.read(node, DEFAULT_TIMEOUT, false)
                .forEach((name, command) -> commands.put(
                        name, new NamedCommand(new Check.Run(command.run()), command.timeout(), command.repeatable())));
        return commands;
    }
}

package dev.rota.agent.app;

import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.NodeFile;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.contract.yaml.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import picocli.CommandLine.Option;

/** The option that names the configuration file. */
final class ConfigOption {
    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The agent's configuration file (YAML); for run and check also a directory of them.")
    private Path file;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    ConfigOption() {}

    ConfigOption(Path file) {
        this.file = file;
    }

    Settings load() {
        Path group = NodeFile.SYSTEM.resolve(NodeFile.GROUP);
        if (file.equals(NodeFile.SYSTEM.resolve("agent.yaml")) && !Files.exists(file) && Files.isDirectory(group)) {
            throw new ConfigException(
                    file + ":1:1", "this file does not exist; name a node's with --config " + group + "/NODE.yaml");
        }
        return SettingsLoader.load(file, new HostChecks(Clock.systemUTC()));
    }

    boolean isDirectory() {
        return Files.isDirectory(file);
    }

    Path file() {
        return file;
    }
}

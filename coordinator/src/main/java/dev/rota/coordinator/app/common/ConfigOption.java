package dev.rota.coordinator.app.common;

import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.grpc.transport.TlsFiles;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option that names the configuration file. */
public final class ConfigOption {
    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The coordinator's configuration file (YAML).")
    private Path file;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    public ConfigOption() {}

    public CoordinatorConfig load() {
        return CoordinatorConfig.load(file);
    }

    public Path file() {
        return file;
    }

    public static TlsFiles tls(CoordinatorConfig config) {
        return new TlsFiles(
                config.tls().ca(), config.tls().certificate(), config.tls().key());
    }
}

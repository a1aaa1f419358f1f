package dev.rota.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.port.check.NamedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts run commands only by the names they have here. */
class CommandsConfigTest {
    @TempDir
    private Path directory;

    private Map<String, NamedCommand> load(String commands) throws IOException {
        Path file = directory.resolve("coordinator.yaml");
        Files.writeString(file, """
                name: c1
                data: data
                listen: 127.0.0.1:7443
                clusters: {chat: {recipe: sample, nodes: [{name: n1}]}}
                """ + commands);
        return CoordinatorConfig.load(file).commands();
    }

    @Test
    void commandsHaveNames() throws IOException {
        Map<String, NamedCommand> commands = load("""
                commands:
                  backup-fresh: {run: [/usr/local/bin/backup-age, --at-most, 24h]}
                  snapshot: {run: [/usr/local/bin/snapshot], timeout: 10m}
                """);

        assertThat(commands).containsOnlyKeys("backup-fresh", "snapshot");
        assertThat(commands.get("backup-fresh")).satisfies(c -> {
            assertThat(c.run().what()).isEqualTo("run /usr/local/bin/backup-age --at-most 24h");
            assertThat(c.timeout()).isEqualTo(Duration.ofMinutes(1));
        });
        assertThat(commands.get("snapshot"))
                .satisfies(c -> assertThat(c.timeout()).isEqualTo(Duration.ofMinutes(10)));
        assertThat(load("")).isEmpty();
    }

    @Test
    void whatIsWrongWithThemIsSaidWithItsPlace() {
        assertThatThrownBy(() -> load("""
                        commands:
                          Back up: {run: [/bin/true]}
                          snapshot: {run: [/bin/true], timeout: 25h, every: 5s}
                        """))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(":6:3: 'Back up' is not a valid name")
                .hasMessageContaining(":7:41: ")
                .hasMessageContaining("unknown key 'every'");
    }
}

package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Installation;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the shell commands of a how-to page in their order, with the paths and names of a test installation. */
final class Runbook {
    private final Installation rota;
    private final Path directory;
    private final List<String> commands;
    private final Map<String, String> values = new HashMap<>();
    private int next;

    Runbook(String page, Installation rota, Path directory) throws IOException {
        this.rota = rota;
        this.directory = directory;
        this.commands = commands(page);
    }

    /** The lines of a page's shell blocks. */
    static List<String> commands(String page) throws IOException {
        Path file = Path.of(System.getProperty("rota.repository"), "deploy/doc/how-to", page);
        return Pattern.compile("(?ms)^ *```sh\n(.*?)^ *```$")
                .matcher(Files.readString(file))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(String::strip)
                .toList();
    }

    /** The first line of a page's shell blocks that starts with these words, without its comment. */
    static String command(String page, String start) throws IOException {
        return commands(page).stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.replaceFirst(" +#.*", ""))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no command that starts with '" + start + "'"));
    }

    /** Replaces a placeholder or path of the page from now on. */
    void set(String placeholder, Object value) {
        values.put(placeholder, value.toString());
    }

    /** Runs the following commands on the host of this coordinator. */
    void on(String coordinator) {
        set("/var/lib/rota", rota.coordinators().data(coordinator));
        set("/etc/rota/coordinator.yaml", config(coordinator));
        set("NAME", coordinator);
    }

    Path config(String coordinator) {
        String name = rota.coordinators().names().size() == 1 ? "coordinator" : coordinator;
        return rota.data().resolveSibling(name + ".yaml");
    }

    /** Runs the next command, which must start with these words and succeed, and returns its output. */
    String run(String start) throws IOException, InterruptedException {
        return attempt(start).orThrow(start);
    }

    /** Runs the next command, which must start with these words. */
    Processes.Outcome attempt(String start) throws IOException, InterruptedException {
        String command = take(start);
        for (Map.Entry<String, String> value : values.entrySet()) {
            command = command.replace(value.getKey(), value.getValue());
        }
        return shell(command);
    }

    /** Runs a command that is not on the page. */
    Processes.Outcome shell(String command) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(rota.environment());
        environment.put("PATH", Path.of(rota.program("rota")).resolveSibling("") + ":" + System.getenv("PATH"));
        try (Processes processes = new Processes(directory)) {
            return processes.run(
                    List.of("sh", "-c", command), environment, directory, Duration.ofMinutes(3), line -> {});
        }
    }

    /** Passes over a {@code systemctl} command, because the test starts and stops the process itself. */
    void systemctl(String verb) {
        take("systemctl " + verb + " rota-coordinator");
    }

    /** Makes the last commands the next ones. */
    void repeat(int count) {
        next -= count;
    }

    void assertFinished() {
        assertThat(commands.subList(next, commands.size())).isEmpty();
    }

    private String take(String start) {
        assertThat(commands.get(next)).startsWith(start);
        return commands.get(next++);
    }
}

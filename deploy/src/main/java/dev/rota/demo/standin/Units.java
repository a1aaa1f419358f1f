package dev.rota.demo.standin;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Services of one node without systemd: {@code bin/systemctl} in the node's directory starts and stops the units in {@code units}.
 * The node's agent finds it there, see {@link #path}.
 */
public final class Units {
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final Site site;
    private final Path home;

    public Units(Site site, Path home) throws IOException {
        this.site = site;
        this.home = home;
        Files.createDirectories(home.resolve("units"));
        Files.createDirectories(home.resolve("bin"));
        Files.copy(
                site.repository().resolve("deploy/standin/systemctl"),
                home.resolve("bin/systemctl"),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** The PATH of the node's agent: the node's {@code bin} comes first. */
    public Map<String, String> path() {
        return Tools.path(home.resolve("bin"));
    }

    /** Defines a unit; {@code command} goes through a shell. More lines, such as {@code ExecReload=}, are added as they are. */
    public void define(String unit, String command, Map<String, String> environment, String... more)
            throws IOException {
        StringBuilder text =
                new StringBuilder("[Service]\nExecStart=").append(command).append('\n');
        environment.forEach((name, value) -> text.append("Environment=")
                .append(name)
                .append('=')
                .append(value)
                .append('\n'));
        site.processes()
                .mark()
                .forEach((name, value) -> text.append("Environment=")
                        .append(name)
                        .append('=')
                        .append(value)
                        .append('\n'));
        for (String line : more) {
            text.append(line).append('\n');
        }
        Files.writeString(home.resolve("units").resolve(unit + ".service"), text);
    }

    /** Runs {@code systemctl} on a unit. */
    public void systemctl(String verb, String unit) throws IOException, InterruptedException {
        site.processes()
                .run(List.of(home.resolve("bin/systemctl").toString(), verb, unit), home, WITHIN)
                .orThrow("systemctl " + verb + " " + unit);
    }

    /** The file that makes this {@code systemctl} verb fail for the unit while it exists. */
    public Path fault(String verb, String unit) {
        return home.resolve("units").resolve(unit + "." + verb + "-fails");
    }

    /** The unit's process, if it runs. */
    public Optional<ProcessHandle> process(String unit) {
        return Processes.handleIn(home.resolve("units").resolve(unit + ".pid"));
    }
}

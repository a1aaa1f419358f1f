package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the host's services that ran before the node's turn and have failed since. The record of them outlasts a reboot. */
public final class SystemdUnits {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Pattern SERVICE = Pattern.compile("^\\s*(\\S+\\.service)\\s", Pattern.MULTILINE);
    private static final Path BOOTED = Path.of("/run/systemd/system");
    /** Recorded if the services could not be listed, so that any of them may have been running. */
    private static final String UNKNOWN = "*";

    /** The rollout's id, then one service on each line. */
    private final Path record;

    private final String systemctl;

    public SystemdUnits(DataLayout places) {
        this(places, "systemctl");
    }

    SystemdUnits(DataLayout places, String systemctl) {
        this.record = places.data().resolve("running-units");
        this.systemctl = systemctl;
    }

    /** Whether systemd is this host's init. */
    public static boolean booted() {
        return Files.isDirectory(BOOTED);
    }

    /** Whether the host runs systemd, or the agent reaches one from a container. */
    boolean present() throws InterruptedException {
        try {
            return booted() || Files.exists(record) || !list("running").isEmpty();
        } catch (IOException noSystemd) {
            return false;
        }
    }

    /** Records the running services, unless an earlier step of this rollout has. Those that an earlier turn left failed stay on record. */
    public void remember(String rollout) throws IOException, InterruptedException {
        if (recorded().indexOf(rollout) != 0 && present()) {
            List<String> lines = new ArrayList<>(List.of(rollout));
            try {
                lines.addAll(list("running"));
                lines.addAll(failed());
            } catch (IOException e) {
                lines.add(UNKNOWN);
            }
            DurableFiles.write(record, String.join("\n", lines));
        }
    }

    /** A service that systemd keeps restarting never reaches the state {@code failed}, and counts too. */
    List<String> failed() throws IOException, InterruptedException {
        List<String> ran = recorded();
        return list("failed,auto-restart").stream()
                .filter(unit -> ran.contains(unit) || ran.contains(UNKNOWN))
                .toList();
    }

    private List<String> recorded() throws IOException {
        return DurableFiles.readText(record).orElse("").lines().toList();
    }

    private List<String> list(String states) throws IOException, InterruptedException {
        return list(systemctl, states);
    }

    static List<String> list(String systemctl, String states) throws IOException, InterruptedException {
        String output = output(List.of(
                systemctl, "list-units", "--type=service", "--plain", "--full", "--no-legend", "--state=" + states));
        return SERVICE.matcher(output).results().map(m -> m.group(1)).toList();
    }

    /** Runs a query about the host as the agent's own user. */
    static String output(List<String> command) throws IOException, InterruptedException {
        String name = Path.of(command.get(0)).getFileName() + " " + command.get(1);
        CommandRunner.Result result = CommandRunner.list(CommandLine.of(command, RunAs.self()), LIMIT);
        if (result.timedOut()) {
            throw new InterruptedIOException(name + " timed out");
        } else if (result.truncated() || result.exit() != 0) {
            throw new IOException(name + " failed: " + result.output().strip());
        }
        return result.output();
    }
}

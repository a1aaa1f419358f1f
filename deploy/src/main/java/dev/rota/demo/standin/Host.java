package dev.rota.demo.standin;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A PID namespace, whose processes can see and signal only each other. Products that kill processes by name need one when several nodes
 * share a machine. Files and the network are shared.
 */
public final class Host {
    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final Site site;
    private final String name;
    private Optional<ProcessHandle> first = Optional.empty();

    public Host(Site site, String name) {
        this.site = site;
        this.name = "host-" + name;
    }

    /**
     * Starts the namespace's init process.
     *
     * @throws Unavailable if this machine or user cannot create the namespace
     */
    public void start() throws IOException, InterruptedException, Unavailable {
        Processes.Child made = site.processes()
                .start(
                        name,
                        List.of(
                                "unshare",
                                "--pid",
                                "--fork",
                                "--mount-proc",
                                "--kill-child=KILL",
                                "sh",
                                "-c",
                                "sleep infinity & wait"),
                        Map.of(),
                        site.directory());
        Until.holds(name + " has a process", WITHIN, () -> {
            first = made.process().children().findFirst();
            return first.isPresent() || !made.process().isAlive();
        });
        if (!made.process().isAlive()) {
            throw new Unavailable(
                    "each node needs its own PID namespace: 'unshare --pid --mount-proc' does not work here"
                            + " (it needs root and permission to mount /proc)");
        }
    }

    /** The prefix that runs a command in the namespace and waits for it. */
    public List<String> enter() {
        return List.of(
                site.repository().resolve("deploy/standin/inside").toString(),
                String.valueOf(first.orElseThrow().pid()));
    }

    /** Runs a command in the namespace and waits for it. */
    public Processes.Outcome run(List<String> command, Map<String, String> environment, Duration within)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(enter());
        words.addAll(command);
        return site.processes().run(words, environment, site.directory(), within, line -> {});
    }

    /** Kills all processes in the namespace. */
    public void stop() throws InterruptedException {
        site.processes().kill(name);
    }
}

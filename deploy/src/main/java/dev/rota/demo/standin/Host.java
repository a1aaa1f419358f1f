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
 * A machine of its own, as far as processes go: those inside see, and can end, only each other. Products that end every process of a
 * name need that when several nodes are on one machine. Files and network are shared.
 */
public final class Host {
    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final Site site;
    private final String name;
    private Optional<ProcessHandle> first = Optional.empty();

    /** Of that node; nothing is started yet. */
    public Host(Site site, String name) {
        this.site = site;
        this.name = "host-" + name;
    }

    /**
     * Starts its first process, which only looks after the others.
     *
     * @throws Unavailable when this machine or this user cannot have one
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

    /** Words that run a command inside, which follows them; they end when it does. */
    public List<String> enter() {
        return List.of(
                site.repository().resolve("deploy/standin/inside").toString(),
                String.valueOf(first.orElseThrow().pid()));
    }

    /** Runs a command inside to its end. */
    public Processes.Outcome run(List<String> command, Map<String, String> environment, Duration within)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(enter());
        words.addAll(command);
        return site.processes().run(words, environment, site.directory(), within, line -> {});
    }

    /** Ends everything inside at once. */
    public void stop() throws InterruptedException {
        site.processes().kill(name);
    }
}

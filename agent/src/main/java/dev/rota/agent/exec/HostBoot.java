package dev.rota.agent.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Waits for the host to finish booting, because systemd may start the agent before other services. */
public final class HostBoot {
    private static final Duration RECENT = Duration.ofMinutes(10);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Set<String> BOOTING = Set.of("initializing", "starting");

    private final Path uptime;
    private final String systemctl;

    public HostBoot() {
        this(Path.of("/proc/uptime"), "systemctl");
    }

    /** For tests. */
    HostBoot(Path uptime, String systemctl) {
        this.uptime = uptime;
        this.systemctl = systemctl;
    }

    /** Waits up to five minutes for systemd to finish booting. Returns at once on a host without systemd. */
    public void awaitEnd() throws IOException, InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (inProgress() && System.nanoTime() - end < 0) {
            Thread.sleep(PAUSE.toMillis());
        }
    }

    /** The time since the boot. */
    public Duration uptime() throws IOException {
        return Duration.ofMillis(
                Math.round(1000 * Double.parseDouble(Files.readString(uptime).split(" ", 2)[0])));
    }

    /** Whether systemd may be about to start services. */
    public boolean inProgress() throws IOException, InterruptedException {

        CommandLine question = CommandLine.of(List.of(systemctl, "is-system-running"), RunAs.self());
        return uptime().compareTo(RECENT) <= 0
                && BOOTING.contains(CommandRunner.run(question, ANSWER).output().strip());
    }
}

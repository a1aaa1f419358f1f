package dev.rota.agent.exec;

import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Starts and stops daemons that have a PID file, run in their own session and outlive the agent. */
public final class Daemons {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final String SCRIPT = BundledScripts.load("daemon.sh");

    private Daemons() {}

    /**
     * The command that starts a daemon and ends as soon as its process id file is written; run it as a {@link JobCommand}.
     *
     * @param daemon the daemon's own command line
     */
    public static CommandLine starter(CommandLine daemon, Path pidFile, Path log) {
        List<String> argv = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, ProcessTable.WRAPPER_MARK));
        argv.add(pidFile.toString());
        argv.add(log.toString());
        argv.addAll(daemon.argv());
        return new CommandLine(argv, daemon.environment(), daemon.directory(), daemon.stdin(), daemon.user());
    }

    /**
     * Stops the daemon of a PID file with TERM, and sends KILL to it and its group if it still runs at {@code killAt}.
     *
     * @return whether the daemon has exited
     */
    public static boolean stop(PidFile file, RunAs user, Instant killAt, Instant giveUpAt, Clock clock)
            throws IOException, InterruptedException {
        OptionalLong running = file.running();
        if (running.isPresent()) {
            long pid = running.getAsLong();
            Signals.send("TERM", pid, user);
            if (!gone(file, pid, killAt, clock)) {
                if (ProcessTable.leadsGroup(pid)) {
                    Signals.sendGroup("KILL", pid, user);
                }
                Signals.send("KILL", pid, user);
                if (!gone(file, pid, giveUpAt, clock)) {
                    return false;
                }
            }
        }
        file.forget();
        return true;
    }

    private static boolean gone(PidFile file, long pid, Instant until, Clock clock)
            throws IOException, InterruptedException {
        while (true) {
            // The product may remove its PID file before it exits.
            boolean runs = file.running().isPresent() || ProcessTable.runs(pid);
            if (!runs || !clock.instant().isBefore(until)) {
                return !runs;
            }
            Thread.sleep(POLL.toMillis());
        }
    }
}

package dev.rota.agent.exec.sandbox;

import dev.rota.agent.exec.BundledScripts;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A process that kills everything a rehearsal has started and deletes its directory as soon as the agent closes a pipe, or dies. It
 * recognizes processes by a random limit on file locks: Linux does not enforce that limit, and children inherit it across sessions,
 * users and namespaces.
 */
public final class Supervisor {
    private static final String SCRIPT = BundledScripts.load(Supervisor.class, "supervise.sh");
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(30);
    private static final Set<String> ISOLATED_VARIABLES =
            Set.of("PATH", "HOME", "USER", "LOGNAME", "TZ", "LANG", "LC_ALL", "LC_CTYPE");

    private final long mark = new SecureRandom().nextLong(1L << 40, 1L << 60);
    private final int nice;
    private final List<String> scope;
    private final Process process;
    private final List<Process> launched = new CopyOnWriteArrayList<>();

    /** Starts supervising a directory, which should be created afterwards. */
    public Supervisor(Path directory, int nice, long memoryBytes) throws IOException, InterruptedException {
        this.nice = nice;
        this.scope = scope(memoryBytes);
        this.process = new ProcessBuilder(
                        "setsid", "/bin/sh", "-c", SCRIPT, "rota-job", directory.toString(), Long.toString(mark))
                .directory(new File("/"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Where systemd provides a cgroup, it backs up the polled memory limit and bounds the page cache of the copy. */
    private static List<String> scope(long memoryBytes) throws IOException, InterruptedException {
        if (!RunAs.agentIsRoot() || !Files.isDirectory(Path.of("/run/systemd/system"))) {
            return List.of();
        }
        List<String> scope = List.of(
                "systemd-run",
                "--scope",
                "--quiet",
                "--collect",
                "--description=Rota rehearsal",
                "--property=MemoryMax=" + (memoryBytes + memoryBytes / 4),
                "--property=CPUWeight=10",
                "--property=IOWeight=10");
        List<String> probe = Stream.concat(scope.stream(), Stream.of("true")).toList();
        CommandRunner.Result result = CommandRunner.run(CommandLine.of(probe, RunAs.self()), PROBE_LIMIT);
        return result.exit() == 0 ? scope : List.of();
    }

    /**
     * Starts a supervised command with low priority, as the first choice of the OOM killer.
     *
     * @param isolated whether to withhold the agent's environment, which may hold secrets and proxies
     */
    public Process launch(List<String> command, boolean isolated) throws IOException {
        List<String> argv = new ArrayList<>(List.of("setsid", "prlimit", "--core=0:", "--locks=" + mark + ":"));
        argv.addAll(List.of("/bin/sh", "-c", "echo 1000 > /proc/self/oom_score_adj; exec \"$@\"", "rota-job"));
        argv.addAll(scope);
        argv.addAll(List.of("nice", "-n", Integer.toString(nice), "ionice", "-t", "-c", "2", "-n", "7"));
        argv.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(argv).directory(new File("/"));
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        if (isolated) {
            builder.environment().keySet().retainAll(ISOLATED_VARIABLES);
        }
        Process started = builder.start();
        launched.add(started);
        return started;
    }

    /** The launched processes and their descendants. */
    public List<ProcessHandle> processes() {
        return launched.stream()
                .filter(Process::isAlive)
                .flatMap(root -> Stream.concat(Stream.of(root.toHandle()), root.descendants()))
                .toList();
    }

    /** Cleans up, and returns whether no process and no file is left. */
    public boolean finish() throws IOException {
        process.getOutputStream().close();
        boolean clean = process.onExit().join().exitValue() == 0;
        // One that was started a moment ago may not have had its mark yet.
        launched.forEach(Process::destroyForcibly);
        return clean;
    }
}

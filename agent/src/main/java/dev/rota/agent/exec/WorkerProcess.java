package dev.rota.agent.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rota.internal.DaemonThreads;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs a class of the agent in a short-lived JVM that has the optimizing compiler and does not outlive the agent. */
public final class WorkerProcess {
    private static final String PARENT = "rota.parent";
    private static final long PARENT_POLL_MS = 50;
    private static final List<String> INHERITED_PROPERTIES =
            List.of("java.io.tmpdir", "ZstdTempFolder", "ZstdNativePath");

    /** The heap grows only with live data, such as an xz dictionary. */
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-Xms16m",
            "-Xmn8m",
            "-XX:MaxRAMPercentage=50",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError");

    private final Process process;

    private WorkerProcess(Process process) {
        this.process = process;
    }

    /** Starts a worker that reads requests from its standard input, one on each line. */
    public static WorkerProcess start(Class<?> main) throws IOException {
        // In a session of its own, a Ctrl-C for the agent does not look like a failure of the worker.
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(command(
                main.getName(),
                List.of("-D" + PARENT + "=" + ProcessHandle.current().pid())));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        // The agent's launcher makes glibc return freed memory at once, which would triple the time for a small file.
        builder.environment().keySet().removeIf(name -> name.startsWith("MALLOC_"));
        return new WorkerProcess(builder.start());
    }

    /**
     * Sends a request, and passes the lines of output on in another thread, until one is the last or the worker has exited.
     *
     * @param isLast takes a line
     */
    public void request(String request, Predicate<String> isLast) throws IOException, InterruptedException {
        // Reading a pipe cannot be interrupted.
        FutureTask<Boolean> answer = new FutureTask<>(() -> {
            new PrintWriter(process.outputWriter(UTF_8), true).println(request);
            return process.inputReader(UTF_8).lines().anyMatch(isLast);
        });
        DaemonThreads.start("worker-output", answer);
        try {
            if (!answer.get()) {
                var unused = process.waitFor();
            }
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of the worker process: " + e.getMessage(), e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns when the worker has ended. */
    public void kill() {
        var unused = process.destroyForcibly().onExit().join();
    }

    public int exitCode() {
        return process.exitValue();
    }

    /** The command line of a worker that mostly waits, and whose standard output is its own. */
    public static List<String> command(Class<?> main) throws IOException {
        return command(main.getName());
    }

    /** The same for the class with this name. */
    public static List<String> command(String main) throws IOException {
        return command(main, List.of("-XX:TieredStopAtLevel=1", "-XX:+DisplayVMOutputToStderr", "-Xlog:disable"));
    }

    private static List<String> command(String main, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(OPTIONS);
        command.addAll(options);
        for (String name : INHERITED_PROPERTIES) {
            if (System.getProperty(name) != null) {
                command.add("-D" + name + "=" + System.getProperty(name));
            }
        }
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath()), main));
        return command;
    }

    /** The Java runtime and the class path, which a worker must be able to read. */
    public static List<Path> files() throws IOException {
        return Stream.concat(Stream.of(System.getProperty("java.home")), classPath().stream())
                .map(Path::of)
                .toList();
    }

    /** The launcher names the jars through a file descriptor, which the worker does not inherit. */
    private static List<String> classPath() throws IOException {
        List<String> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            entries.add(new File(entry).getCanonicalPath());
        }
        return entries;
    }

    /** Called by the worker. It polls, because a thread blocked on a pipe delays the exit of a JVM by 300 ms. */
    public static void endWithParent() {
        long agent = Long.getLong(PARENT, 0);
        DaemonThreads.start("parent-watch", () -> {
            while (ProcessHandle.current()
                    .parent()
                    .filter(parent -> parent.pid() == agent)
                    .isPresent()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PARENT_POLL_MS));
            }
            Runtime.getRuntime().halt(1);
        });
    }
}

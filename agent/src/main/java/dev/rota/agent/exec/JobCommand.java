package dev.rota.agent.exec;

import dev.rota.file.DurableFiles;
import dev.rota.internal.ProcessTable;
import dev.rota.internal.ProcessTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A command that outlives the agent and records its status in its own directory, where a restarted agent can read it.
 * Runs at most once per directory despite crashes or repeated calls to {@link #start}: only the process that creates
 * the file {@code pid} runs it.
 */
public final class JobCommand {
    private static final String SCRIPT = BundledScripts.load("job.sh");
    /** A wrapper fills its files within this time of creating them, unless it was killed in between. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final Path directory;

    public JobCommand(Path directory) {
        this.directory = directory;
    }

    public enum Status {
        /** Never started, unless the host has rebooted since. */
        ABSENT,
        RUNNING,
        /** Exited with a recorded exit code. */
        EXITED,
        /** Started, but left no exit code: it was killed with its wrapper, or the host went down. */
        VANISHED
    }

    /**
     * Starts the command. Does nothing if it was started before.
     *
     * @param keepBytes how much of its output to keep from the start, and again from the end
     * @throws IOException if the wrapper cannot be started
     */
    public Process start(CommandLine command, long keepBytes) throws IOException {
        // No fsync: a power failure also ends the command, and missing files are not trusted after a reboot.
        DurableFiles.directory(directory);
        make("in", command.stdin().orElse(""));
        if (command.stdin().isPresent() && command.user().ids().isPresent()) {
            // A command that opens /dev/stdin, as an option file for example, needs permission for the file itself.
            Files.setAttribute(
                    directory.resolve("in"),
                    "unix:uid",
                    command.user().ids().get().uid());
        }
        make("wrapper.err", "");
        make("out", "");
        make("out.tail", "");
        make("rc.slot", "        \n");
        List<String> argv = new ArrayList<>(List.of("setsid", "/bin/sh", "-c", SCRIPT, ProcessTable.WRAPPER_MARK));
        argv.addAll(List.of(directory.toString(), command.workingDirectory(), Long.toString(keepBytes)));
        argv.addAll(command.user().wrap(command.argv()));
        File nowhere = new File("/dev/null");
        ProcessBuilder builder = new ProcessBuilder(argv)
                .redirectInput(nowhere)
                .redirectOutput(nowhere)
                .redirectError(directory.resolve("wrapper.err").toFile());
        Map<String, String> environment = builder.environment();
        Map<String, String> own = Environment.of(command, Map.copyOf(environment));
        environment.clear();
        environment.putAll(own);
        return builder.start();
    }

    /** Creates a file that only its owner can read, because input and output may hold secrets. */
    private void make(String name, String content) throws IOException {
        try {
            Files.createFile(
                    directory.resolve(name),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            return;
        }
        Files.writeString(directory.resolve(name), content);
    }

    public Status status() throws IOException {
        if (code("rc").isPresent()) {
            return Status.EXITED;
        }
        Path pidFile = directory.resolve("pid");
        Optional<String> pid = DurableFiles.readText(pidFile);
        if (pid.isEmpty()) {
            return Status.ABSENT;
        }
        if (pid.get().endsWith("\n") ? wrapperRuns(pid.get()) : isYoung(pidFile)) {
            return settledSlot() ? Status.EXITED : Status.RUNNING;
        }
        // The wrapper may have exited between the two checks.
        return writtenCode().isPresent() ? Status.EXITED : Status.VANISHED;
    }

    private static boolean wrapperRuns(String pid) {
        String[] f = pid.strip().split(" ", -1);
        if (f.length != 3 || !f[2].equals(ProcessTable.bootId())) {
            return false;
        }
        OptionalLong started = ProcessTable.started(Long.parseLong(f[0]));
        return started.isPresent() && Long.toString(started.getAsLong()).equals(f[1]);
    }

    /** Whether the exit code was written but never published, because the disk is full or the output collector was killed. */
    private boolean settledSlot() throws IOException {
        return code("rc.slot").isPresent() && !isYoung(directory.resolve("rc.slot"));
    }

    private static boolean isYoung(Path file) throws IOException {
        try {
            Instant changed = Files.getLastModifiedTime(file).toInstant();
            return Duration.between(changed, Instant.now()).abs().compareTo(SETTLING) < 0;
        } catch (NoSuchFileException e) {
            return true;
        }
    }

    private OptionalInt code(String file) throws IOException {
        String text = DurableFiles.readText(directory.resolve(file)).orElse("").strip();
        return text.matches("\\d{1,3}") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
    }

    /** The exit code of a command that has {@link Status#EXITED}. */
    public int exitCode() throws IOException {
        return writtenCode().orElse(-1);
    }

    /** The slot may be renamed to {@code rc}, so only reading it first cannot miss both. */
    private OptionalInt writtenCode() throws IOException {
        OptionalInt slot = code("rc.slot");
        OptionalInt published = code("rc");
        return published.isPresent() ? published : slot;
    }

    /** When the command was started; empty if it was not. */
    public Optional<Instant> startedAt() throws IOException {
        return changed("pid");
    }

    /** When the command ended; empty if it did not. */
    public Optional<Instant> endedAt() throws IOException {
        return changed("ended").or(() -> {
            try {
                return changed("rc");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Optional<Instant> changed(String file) throws IOException {
        Path path = directory.resolve(file);
        return Files.exists(path) ? Optional.of(Files.getLastModifiedTime(path).toInstant()) : Optional.empty();
    }

    /** The PID of the command's wrapper, which is also its process group id; empty if it was not started. */
    public OptionalLong group() throws IOException {
        String pid = DurableFiles.readText(directory.resolve("pid")).orElse("");
        return pid.endsWith("\n") ? OptionalLong.of(Long.parseLong(pid.split(" ", 2)[0])) : OptionalLong.empty();
    }

    /** Terminates the command's process group with TERM, then KILL after the grace period. Does nothing if it is not running. */
    public void end(Duration grace) throws IOException, InterruptedException {
        OptionalLong group = group();
        if (status() == Status.RUNNING && group.isPresent()) {
            Signals.endGroup(group.getAsLong(), grace);
        }
    }

    /** Like {@link #end}, but also ends the descendants that have left the group, as those of {@code timeout} and {@code sudo} do. */
    public void endTree() throws IOException, InterruptedException {
        OptionalLong group = group();
        if (status() == Status.RUNNING && group.isPresent()) {
            ProcessTree.end(ProcessTable.group(group.getAsLong()), ProcessTree.GRACE);
        }
    }

    public JobOutput output() {
        return new JobOutput(directory);
    }

    /** The wrapper's own error output; normally empty. */
    public String wrapperErrors() throws IOException {
        return DurableFiles.readText(directory.resolve("wrapper.err"))
                .orElse("")
                .strip();
    }
}

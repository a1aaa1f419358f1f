package dev.rota.agent.exec;

import dev.rota.file.DurableFiles;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * Reads a PID file. {@link Daemons} also writes {@code <file>.started} with the start time and boot id to detect PID
 * reuse. For a product's own PID file, only the PID can be checked.
 */
public final class PidFile {
    private final Path file;
    private final Path started;

    public PidFile(Path file) {
        this.file = file;
        this.started = file.resolveSibling(file.getFileName() + ".started");
    }

    /** The PID in the file, if that process is running. */
    public OptionalLong running() throws IOException {
        String first = DurableFiles.readText(file).orElse("").strip().split("\\s", 2)[0];
        if (!first.matches("\\d{1,10}")) {
            return OptionalLong.empty();
        }
        long pid = Long.parseLong(first);
        OptionalLong start = ProcessTable.started(pid);
        if (pid <= 1 || start.isEmpty()) {
            return OptionalLong.empty();
        }
        String expected = DurableFiles.readText(started).orElse("").strip();
        boolean same = expected.isEmpty() || expected.equals(start.getAsLong() + " " + ProcessTable.bootId());
        return same || startedManually(pid) ? OptionalLong.of(pid) : OptionalLong.empty();
    }

    /** Whether the file was written again while this process ran. A process that reuses a number is younger than the file. */
    private boolean startedManually(long pid) throws IOException {
        try {
            Instant written = Files.getLastModifiedTime(file).toInstant();
            return written.isAfter(
                            Files.getLastModifiedTime(started).toInstant().plusSeconds(1))
                    && ProcessHandle.of(pid)
                            .flatMap(process -> process.info().startInstant())
                            .filter(start -> !start.isAfter(written))
                            .isPresent();
        } catch (NoSuchFileException removedMeanwhile) {
            return false;
        }
    }

    /** Removes the file if {@link Daemons} wrote it. Leaves a product's own PID file alone. */
    public void forget() throws IOException {
        if (Files.deleteIfExists(started)) {
            Files.deleteIfExists(file);
        }
    }
}

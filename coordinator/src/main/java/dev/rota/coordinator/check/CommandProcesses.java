package dev.rota.coordinator.check;

import dev.rota.coordinator.port.check.CommandProcess;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import dev.rota.internal.ProcessTable;
import dev.rota.internal.ProcessTree;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the process of each script's command in a file, so that a restarted coordinator can tell whether it still runs, and end it. */
final class CommandProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(CommandProcesses.class);

    /** Longer than any command's time limit. */
    private static final Duration KEPT = Duration.ofDays(2);

    private final Path directory;

    /** What this process has started, which it must be able to end on a full disk too. */
    private final Map<String, String> running = new ConcurrentHashMap<>();

    private final Set<String> ending = ConcurrentHashMap.newKeySet();

    CommandProcesses(Path directory) {
        this.directory = directory;
    }

    void started(String job, long pid) {
        String identity = identity(pid);
        running.entrySet().removeIf(earlier -> !new Recorded(earlier.getKey(), earlier.getValue()).runs());
        running.put(job, identity);
        try {
            DurableFiles.directories(directory);
            DurableFiles.write(directory.resolve(job), identity);
            removeOld();
        } catch (IOException e) {
            LOG.warn("cannot record the process of a command in {}: {}", directory, e.toString());
        }
    }

    private void removeOld() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().plus(KEPT).isBefore(Instant.now())) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    Optional<CommandProcess> find(String job) {
        return Optional.ofNullable(running.get(job)).or(() -> read(job)).map(identity -> new Recorded(job, identity));
    }

    private Optional<String> read(String job) {
        try {
            return DurableFiles.readText(directory.resolve(job)).filter(text -> text.matches("\\d{1,9} \\S+ \\S+"));
        } catch (IOException e) {
            LOG.debug("cannot read the process of job {}", job, e);
            return Optional.empty();
        }
    }

    /** A pid is used again, but never with the same start time in one boot. */
    private static String identity(long pid) {
        return pid + " " + ProcessTable.started(pid).orElse(-1) + " " + ProcessTable.bootId();
    }

    private static long pid(String identity) {
        return Long.parseLong(identity.substring(0, identity.indexOf(' ')));
    }

    private static boolean alive(String identity) {
        return ProcessTable.runs(pid(identity)) && identity.equals(identity(pid(identity)));
    }

    private final class Recorded implements CommandProcess {
        private final String job;
        private final String identity;

        Recorded(String job, String identity) {
            this.job = job;
            this.identity = identity;
        }

        @Override
        public boolean runs() {
            return ending.contains(job) || alive(identity);
        }

        @Override
        public void end() {
            if (alive(identity) && ending.add(job)) {
                DaemonThreads.thread("end " + job, this::endTree).start();
            }
        }

        private void endTree() {
            try {
                ProcessTree.end(List.of(pid(identity)), ProcessTree.GRACE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                ending.remove(job);
            }
        }
    }
}

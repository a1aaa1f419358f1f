package dev.rota.agent.job.store;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.function.IORunnable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps replaced data from the product, except during a step that adds to it. An agent that is root takes the directories over. Those
 * outside the agent's data directory also get mode 0, which stops a server that runs as their owner, and outlasts a {@code chown -R}.
 * Every {@code directory} is a {@link DataLayout#replaced} one.
 */
public final class ReplacedDataLock {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacedDataLock.class);
    private static final int OPEN = 0700;
    private static final int CLOSED = 0;

    private ReplacedDataLock() {}

    /** Locks what an earlier release or an interrupted agent has left open, but for the directories of unfinished steps. */
    public static void lockAll(DataLayout places, Set<Path> inUse) throws IOException {
        for (Path hop : entries(places.backups(), "*")) {
            for (Path directory : entries(hop, DataLayout.REPLACED + "*")) {
                try {
                    if (!inUse.contains(directory)) {
                        lock(directory);
                    }
                } catch (IOException e) {
                    LOG.error("{}", e.getMessage());
                }
            }
        }
    }

    /** Locks all that can be locked before it reports a failure. Does nothing if the directory does not exist. */
    public static void lock(Path directory) throws IOException {
        if (!Files.isDirectory(directory, NOFOLLOW_LINKS)) {
            return;
        }
        takeOver(directory);
        Optional<Path> backup = backupBeside(directory);
        if (backup.isPresent()) {
            takeOver(backup.get());
        }
        List<String> problems = new ArrayList<>();
        for (Path store : stores(directory)) {
            try {
                setMode(store, CLOSED);
                takeOver(store);
            } catch (IOException e) {
                problems.add(store + " (" + e + ")");
            }
        }
        if (!problems.isEmpty()) {
            throw new IOException("the replaced data in " + String.join(" and ", problems)
                    + " cannot be locked, so the product could publish it; move it to a private place");
        }
    }

    /** Lets a command that runs as this user work on the directory and its stores. */
    public static void open(Path directory, RunAs user) throws IOException {
        user.give(directory);
        unlock(directory, user);
    }

    private static void unlock(Path directory, RunAs user) throws IOException {
        for (Path store : stores(directory)) {
            user.give(store);
            setMode(store, OPEN);
        }
    }

    /** Runs work of the agent itself on the data. Only an agent that is not root has to unlock it meanwhile. */
    public static void access(Path directory, IORunnable work) throws IOException {
        try {
            if (!RunAs.agentIsRoot()) {
                unlock(directory, RunAs.self());
            }
            work.run();
        } finally {
            lock(directory);
        }
    }

    /** The existing directories on other file systems that the directory links to. */
    public static List<Path> stores(Path directory) throws IOException {
        List<Path> stores = new ArrayList<>();
        for (Path entry : entries(directory, "*")) {
            linkedStore(entry)
                    .filter(store -> Files.isDirectory(store, NOFOLLOW_LINKS))
                    .ifPresent(stores::add);
        }
        return stores.stream().distinct().toList();
    }

    /** Where an entry of the directory leads, if it stands for a store. The recipe's user makes the links, so the name must match. */
    public static Optional<Path> linkedStore(Path entry) throws IOException {
        if (!Files.isSymbolicLink(entry)) {
            return Optional.empty();
        }
        Path name = entry.resolveSibling("").getFileName();
        return Optional.of(Files.readSymbolicLink(entry))
                .filter(target -> target.isAbsolute() && target.endsWith(name));
    }

    /** The backup that the rollback made of the data before it restored, which is in the same hop. */
    private static Optional<Path> backupBeside(Path directory) {
        Path hop = directory.resolveSibling("");
        String name = String.valueOf(directory.getFileName());
        String prefix = DataLayout.REPLACED + hop.getFileName() + "-";
        return name.startsWith(prefix)
                ? Optional.of(hop.resolve(name.substring(prefix.length())))
                        .filter(backup -> Files.isDirectory(backup, NOFOLLOW_LINKS))
                : Optional.empty();
    }

    private static void takeOver(Path path) throws IOException {
        if (RunAs.agentIsRoot() && (int) Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS) != 0) {
            FileTrees.chown(path, 0, 0);
            setMode(path, FileModes.of(path) & OPEN);
        }
    }

    private static void setMode(Path path, int mode) throws IOException {
        if (FileModes.of(path) == mode) {
            return;
        }
        if (RunAs.agentIsRoot()) {
            // The product's user could swap the directory for a link. Only root can open it in any mode, as this call
            // does.
            Files.setAttribute(path, "unix:mode", mode, NOFOLLOW_LINKS);
        } else {
            FileModes.set(path, mode);
        }
    }

    private static List<Path> entries(Path directory, String glob) throws IOException {
        List<Path> entries = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
                stream.forEach(entries::add);
            }
        }
        return entries.stream().sorted().toList();
    }
}

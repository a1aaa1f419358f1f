package dev.rota.agent.job.store;

import dev.rota.agent.file.FileTrees;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Locates, lists and prunes job directories. Not thread-safe. */
public final class JobStore {
    /** A directory is renamed before deletion, so that a partly deleted one does not look like an unfinished step. */
    private static final String DOOMED = ".doomed-";

    private final Path root;
    private final int limit;

    /** Oldest first. Listing them on disk after every step would delay the next one. */
    private final Set<JobId> acknowledged = new LinkedHashSet<>();

    /**
     * Opens the store.
     *
     * @param limit how many acknowledged steps to keep
     */
    public JobStore(Path root, int limit) throws IOException {
        this.root = root;
        this.limit = limit;
        DurableFiles.directories(root);
        all().entrySet().stream()
                .filter(job -> job.getValue().isAcked())
                .map(job -> Map.entry(job.getKey(), ackedAt(job.getValue())))
                .sorted(Map.Entry.comparingByValue())
                .forEachOrdered(job -> acknowledged.add(job.getKey()));
    }

    public JobDirectory directory(JobId id) {
        return new JobDirectory(id.in(root));
    }

    /** The unacknowledged steps, by id. */
    public Map<JobId, JobDirectory> open() throws IOException {
        Map<JobId, JobDirectory> open = new TreeMap<>();
        for (Map.Entry<JobId, JobDirectory> e : all().entrySet()) {
            if (!e.getValue().isAcked() && e.getValue().exists()) {
                open.put(e.getKey(), e.getValue());
            }
        }
        return open;
    }

    /** All job directories, including those with an incomplete request. */
    public Map<JobId, JobDirectory> all() throws IOException {
        Map<JobId, JobDirectory> all = new TreeMap<>();
        for (Path rollout : entries(root)) {
            for (Path job : entries(rollout)) {
                Optional<JobId> id = JobId.of(name(rollout), name(job));
                JobDirectory directory = new JobDirectory(job);
                id.ifPresent(known -> all.put(known, directory));
            }
        }
        return all;
    }

    /** Records that the coordinator has committed a step's result, after which the step may be pruned. */
    public void acknowledge(JobId id) throws IOException {
        directory(id).ack();
        acknowledged.remove(id);
        acknowledged.add(id);
    }

    /** Removes the oldest acknowledged steps beyond the limit. */
    public void prune() throws IOException {
        while (acknowledged.size() > limit) {
            JobId oldest = acknowledged.iterator().next();
            JobDirectory job = directory(oldest);
            // An operator may have removed the directory, and the step may be running again.
            if (job.isAcked()) {
                Path rollout = job.path().resolveSibling("");
                Path doomed = root.resolve(DOOMED + name(rollout) + "-" + name(job.path()));
                FileTrees.delete(doomed);
                Files.move(job.path(), doomed, StandardCopyOption.ATOMIC_MOVE);
                FileTrees.delete(doomed);
                deleteIfEmpty(rollout);
            }
            acknowledged.remove(oldest);
        }
    }

    /** Removes what an interrupted {@link #prune} has left. */
    public void sweep() throws IOException {
        for (Path entry : entries(root)) {
            if (name(entry).startsWith(DOOMED)) {
                FileTrees.delete(entry);
            } else {
                deleteIfEmpty(entry);
            }
        }
    }

    private static void deleteIfEmpty(Path rollout) throws IOException {
        if (entries(rollout).isEmpty()) {
            Files.deleteIfExists(rollout);
        }
    }

    private static FileTime ackedAt(JobDirectory job) {
        try {
            return Files.getLastModifiedTime(job.path().resolve("acked"));
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.normalize().getFileName());
    }

    private static List<Path> entries(Path directory) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, Files::isDirectory)) {
            stream.forEach(entries::add);
        }
        return entries;
    }
}

package dev.rota.agent.job;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.store.BackupDirectory;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.ReplacedDataLock;
import dev.rota.contract.text.Text;
import dev.rota.file.DurableFiles;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists, expires and discards the data that restores have replaced. A rollback has one directory per hop and node. A link in it that leads to a
 * directory of the same name stands for data that stayed on another file system. A record beside it has the expiry and the measured sizes.
 */
final class ReplacedDataStore {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacedDataStore.class);
    private static final String RECORD = ".replaced-";
    private static final String NOTES = "notes.txt";
    private static final String BEYOND = "beyond.txt";
    private static final String MERGEABLE = "mergeable";
    private static final int MAX_BEYOND = 500;
    private static final int MAX_NOTES_BYTES = 16_384;

    private final DataLayout places;

    ReplacedDataStore(DataLayout places) {
        this.places = places;
    }

    /** Creates the step's directory, if it has one. The record comes first, so that whatever an interrupted step moves is listed. */
    void begin(RunStep order, StepContext context) throws IOException {
        if (context.replaced().isEmpty()) {
            return;
        }
        Path directory = context.replaced().get();
        DurableFiles.directories(directory.resolveSibling(""), DataLayout.BACKUPS_OF_A_HOP);
        Backup.Builder origin = origin(order, context.clock().instant());
        if (!locations(directory).isEmpty()) {
            Backup earlier = record(origin.getHop(), origin.getNode()).orElse(Backup.getDefaultInstance());
            origin.setExpires(origin.getExpires() && earlier.getExpires())
                    .setComplete(origin.getComplete() || earlier.getComplete());
        }
        write(origin.build(), List.of());
        DurableFiles.directories(directory);
        ReplacedDataLock.open(directory, context.user());
    }

    /**
     * The facts about what the step's directory holds now, whatever the step's outcome.
     *
     * @param backedUp when the backup was made that the step has restored; empty if it has restored none
     */
    Map<String, String> end(RunStep order, StepContext context, Optional<Instant> backedUp)
            throws InterruptedException {
        if (context.replaced().isEmpty()) {
            return Map.of();
        }
        Backup origin = record(ContextFactory.hop(order), order.getId().getNode())
                .orElseGet(() -> origin(order, context.clock().instant()).build());
        // A recipe that can merge knows better than the times of its files.
        Optional<Instant> since =
                backedUp.filter(any -> context.recipe().installation().merge().isEmpty());
        List<Backup> kept = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        try {
            notes.addAll(lines(directory(origin).resolve(NOTES)));
            for (Path location : locations(directory(origin))) {
                kept.add(measured(origin, location, since));
            }
            write(origin, kept);
            notes.addAll(users(kept));
            return facts(described(origin, kept), notes);
        } catch (IOException e) {
            notes.add("cannot record what is kept in " + directory(origin) + ": " + e.getMessage());
            return facts(kept, notes);
        }
    }

    static Map<String, String> facts(List<Backup> kept, List<String> notes) {
        List<ReplacedFacts.Location> locations = kept.stream()
                .map(b -> new ReplacedFacts.Location(
                        b.getPath(),
                        b.getSizeBytes(),
                        Instant.ofEpochSecond(b.getKeepUntil().getSeconds()),
                        b.getHop(),
                        !b.getExpires(),
                        b.getComplete(),
                        b.getBeyond(),
                        b.getMergeable()))
                .toList();
        return new ReplacedFacts(locations, notes).toMap();
    }

    /** The directories that still exist. */
    List<Backup> list(List<String> problems) {
        List<Backup> all = new ArrayList<>();
        for (BackupList record : records(problems)) {
            Backup origin = record.getBackups(0);
            try {
                all.addAll(described(origin, existing(origin, record.getReplacedList())));
            } catch (IOException e) {
                problems.add(directory(origin) + " cannot be read: " + e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return all;
    }

    /** The hop's directory, if it has data. */
    Optional<Path> find(String hop, String node) throws IOException {
        Path directory = places.replaced(hop, node);
        return locations(directory).isEmpty() ? Optional.empty() : Optional.of(directory);
    }

    /** Deletes what has expired and is no longer written to. Data without a readable record stays. */
    void prune(Instant now) {
        for (BackupList record : records(new ArrayList<>())) {
            Backup origin = record.getBackups(0);
            if (origin.getKeepUntil().getSeconds() < now.getEpochSecond()) {
                try {
                    ReplacedDataLock.access(directory(origin), () -> expire(origin, now));
                } catch (IOException e) {
                    LOG.warn("{} cannot be removed: {}", directory(origin), e.toString());
                }
            }
        }
    }

    private void expire(Backup origin, Instant now) throws IOException {
        for (Path location : locations(directory(origin))) {
            if (!origin.getExpires()) {
                return;
            }
            if (writtenRecently(location, now)) {
                LOG.warn("{} has expired, but stays because a program has written to it since the restore", location);
                return;
            }
        }
        remove(origin.getHop(), origin.getNode());
        LOG.info("the data that {} replaced has expired, and was removed", origin.getRollout());
    }

    /** Deletes the hop's data now. Returns the directories that had some. */
    List<Path> discard(String hop, String node) throws IOException {
        Path directory = places.replaced(hop, node);
        List<Path> locations = locations(directory);
        ReplacedDataLock.access(directory, () -> remove(hop, node));
        return locations;
    }

    private void remove(String hop, String node) throws IOException {
        Path directory = places.replaced(hop, node);
        for (Path location : locations(directory)) {
            FileTrees.delete(location);
        }
        FileTrees.delete(directory);
        Files.deleteIfExists(recordOf(hop, node));
        BackupDirectory.removeIfEmpty(directory.resolveSibling(""));
    }

    /** A program can set any modification time, so the change time counts too, and a modification in the future does not. */
    private static boolean writtenRecently(Path location, Instant now) throws IOException {
        Instant since = now.minus(ReplacedFacts.RETENTION);
        boolean[] found = {false};
        FileTrees.visit(location, (path, attributes) -> {
            Instant modified = attributes.lastModifiedTime().toInstant();
            Instant changed = ((FileTime) Files.getAttribute(path, "unix:ctime", NOFOLLOW_LINKS)).toInstant();
            // Locking changes the top directory.
            boolean changedRecently = changed.isAfter(since) && !path.equals(location);
            found[0] = changedRecently || (modified.isAfter(since) && modified.isBefore(now));
            return !found[0];
        });
        return found[0];
    }

    /** A note for each process that has its working directory or an open file in the replaced data. */
    private static List<String> users(List<Backup> kept) throws IOException {
        List<Path> real = new ArrayList<>();
        for (Backup data : kept) {
            real.add(FileTrees.realPath(Path.of(data.getPath())));
        }
        return ProcessHandle.allProcesses()
                .flatMap(process -> openPaths(process.pid()).stream()
                        .filter(path -> real.stream().anyMatch(path::startsWith))
                        .limit(1)
                        .map(path -> "process " + process.pid()
                                + process.info()
                                        .command()
                                        .map(name -> " (" + name + ")")
                                        .orElse("") + " still uses " + path
                                + "; restart it, and copy back what it has written there"))
                .toList();
    }

    private static List<Path> openPaths(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        List<Path> paths = new ArrayList<>();
        try {
            paths.add(Files.readSymbolicLink(process.resolve("cwd")));
            for (Path descriptor : FileTrees.entriesIfAny(process.resolve("fd"))) {
                paths.add(Files.readSymbolicLink(descriptor));
            }
        } catch (IOException gone) {
            // The process belongs to another user, or has just ended or closed a file.
        }
        return paths;
    }

    private List<Backup> existing(Backup origin, List<Backup> known) throws IOException, InterruptedException {
        List<Backup> all = new ArrayList<>();
        for (Path location : locations(directory(origin))) {
            Optional<Backup> earlier = known.stream()
                    .filter(b -> b.getPath().equals(location.toString()))
                    .findFirst();
            all.add(earlier.isPresent() ? earlier.get() : measured(origin, location, Optional.empty()));
        }
        return all;
    }

    /** Counts the newer files in the same pass as the size, because the service may be down meanwhile. */
    private static Backup measured(Backup origin, Path location, Optional<Instant> since)
            throws IOException, InterruptedException {
        LongSummaryStatistics all = new LongSummaryStatistics();
        LongSummaryStatistics newer = new LongSummaryStatistics();
        FileTrees.visit(location, (file, attributes) -> {
            if (attributes.isRegularFile()) {
                all.accept(attributes.size());
                if (attributes.lastModifiedTime().toInstant().isAfter(since.orElse(Instant.MAX))) {
                    newer.accept(attributes.size());
                }
            }
            return !Thread.currentThread().isInterrupted();
        });
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        String beyond = newer.getCount() + " of " + all.getCount() + " files modified after the backup ("
                + Text.size(newer.getSum()) + ")";
        return origin.toBuilder()
                .setPath(location.toString())
                .setSizeBytes(all.getSum())
                .setBeyond(since.isPresent() ? beyond : "")
                .build();
    }

    /** Adds what the recipe says about the data now. Release 1.3.0 did not record an agreement, so its data does not expire. */
    private List<Backup> described(Backup origin, List<Backup> locations) throws IOException {
        Path directory = directory(origin);
        List<Backup> all = new ArrayList<>();
        for (Backup location : locations) {
            Backup.Builder b = location.toBuilder().setExpires(origin.getExpires());
            if (location.getPath().equals(directory.toString())) {
                lines(directory.resolve(BEYOND)).stream()
                        .findFirst()
                        .ifPresent(line -> b.setBeyond(Text.shorten(line, MAX_BEYOND)));
                b.setMergeable(FileTrees.exists(directory.resolve(MERGEABLE)));
            }
            all.add(b.build());
        }
        return all;
    }

    /** The linked directories, and last the directory itself if it has data. */
    private static List<Path> locations(Path directory) throws IOException {
        List<Path> all = new ArrayList<>(ReplacedDataLock.stores(directory));
        boolean hasData = false;
        for (Path entry : FileTrees.entriesIfAny(directory)) {
            hasData |= !entry.endsWith(NOTES)
                    && !entry.endsWith(BEYOND)
                    && ReplacedDataLock.linkedStore(entry).isEmpty();
        }
        if (hasData) {
            all.add(directory);
        }
        return all.stream().distinct().toList();
    }

    private static List<String> lines(Path file) throws IOException {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
            return new String(in.readNBytes(MAX_NOTES_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .distinct()
                    .toList();
        }
    }

    private List<BackupList> records(List<String> problems) {
        List<BackupList> all = new ArrayList<>();
        try {
            for (Path hop : FileTrees.entriesIfAny(places.backups())) {
                FileTrees.entriesIfAny(hop).stream()
                        .filter(file -> String.valueOf(file.getFileName()).startsWith(RECORD))
                        .forEach(file -> read(file, problems).ifPresent(all::add));
            }
        } catch (IOException e) {
            problems.add("the replaced data cannot be listed: " + e);
        }
        return all;
    }

    private Optional<Backup> record(String hop, String node) {
        return read(recordOf(hop, node), new ArrayList<>()).map(record -> record.getBackups(0));
    }

    private Optional<BackupList> read(Path file, List<String> problems) {
        try {
            BackupList record = BackupList.parseFrom(Files.readAllBytes(file));
            if (record.getBackupsCount() == 1 && recordOf(record.getBackups(0)).equals(file)) {
                return Optional.of(record);
            }
            problems.add(file + " is not the record of this directory");
        } catch (IOException | IllegalArgumentException e) {
            problems.add(file + " cannot be read: " + e.getMessage());
        }
        return Optional.empty();
    }

    private void write(Backup origin, List<Backup> measured) throws IOException {
        BackupList.Builder record = BackupList.newBuilder().addBackups(origin).addAllReplaced(measured);
        DurableFiles.write(recordOf(origin), record.build().toByteArray());
    }

    private static Backup.Builder origin(RunStep order, Instant now) {
        return Backup.newBuilder()
                .setRollout(order.getId().getRolloutId())
                .setHop(ContextFactory.hop(order))
                .setNode(order.getId().getNode())
                .setAt(StepResults.timestamp(now))
                .setKeepUntil(StepResults.timestamp(now.plus(ReplacedFacts.RETENTION)))
                .setExpires(order.getReplacedExpires())
                .setComplete(order.getReplacedComplete());
    }

    private Path directory(Backup origin) {
        return places.replaced(JobId.hop(origin.getHop()), origin.getNode());
    }

    private Path recordOf(Backup origin) {
        return recordOf(JobId.hop(origin.getHop()), origin.getNode());
    }

    private Path recordOf(String hop, String node) {
        return places.replaced(hop, node).resolveSibling(RECORD + node);
    }
}

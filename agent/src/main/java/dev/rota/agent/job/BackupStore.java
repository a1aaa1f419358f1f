package dev.rota.agent.job;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.BackupVerifier;
import dev.rota.agent.action.archive.Bulk;
import dev.rota.agent.action.archive.RestoreLayout;
import dev.rota.agent.action.archive.StoredPaths;
import dev.rota.agent.action.observe.BackupCensus;
import dev.rota.agent.copy.CopyStore;
import dev.rota.agent.copy.DrillRecords;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.store.BackupDirectory;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.store.ClonePlaces;
import dev.rota.contract.protocol.BackupResult;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Text;
import dev.rota.file.DurableFiles;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupInventory;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.Mount;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages backups, with one directory and one metadata record per hop and node. Backups made by older agents have no
 * record and are neither listed nor removed. Thread-safe.
 */
public final class BackupStore {
    /** The default number of hops whose backups are kept. */
    public static final int DEFAULT_KEEP = 3;

    private static final Logger LOG = LoggerFactory.getLogger(BackupStore.class);
    private static final String RECORD = ".made-";
    private static final String MOUNTS = "mounts.txt";
    private static final int MAX_LISTED = 200;
    private static final int MAX_INVENTORY = 2000;
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_PROBLEM = 500;

    /** The list reports these until a verification passes. Other failures, such as a time-out, say nothing about the backup. */
    private static final Set<StepCode> DAMAGE =
            Set.of(StepCode.BACKUP_UNREADABLE, StepCode.BACKUP_CHANGED, StepCode.BACKUP_MISSING);

    private static final Comparator<Backup> NEWEST_FIRST = Comparator.comparing(BackupStore::madeAt)
            .thenComparing(Backup::getHop)
            .reversed();

    private final DataLayout places;
    private final BackupVerifier verifier;
    private final ReplacedDataStore replaced;
    private final int keep;
    private final Optional<CopyStore> copies;

    /**
     * Opens the backups below the agent's data directory.
     *
     * @param keep the number of hops whose backups are kept, at least 1
     */
    public BackupStore(DataLayout places, int keep) {
        this(places, keep, Optional.empty());
    }

    /** The same, for an agent that can copy its backups to a repository. */
    public BackupStore(DataLayout places, int keep, Optional<CopyStore> copies) {
        this.copies = copies;
        this.places = places;
        this.verifier = new BackupVerifier(places.data());
        this.replaced = new ReplacedDataStore(places);
        this.keep = keep;
    }

    public Optional<CopyStore> copies() {
        return copies;
    }

    ReplacedDataStore replaced() {
        return replaced;
    }

    /** The node's archives, found as a restore finds them. One that an operator has copied back needs no record. */
    public static BackupInventory inventory(DataLayout places, String node, List<Mount> current) {
        List<Mount.Builder> mounts = current.stream().map(Mount::toBuilder).toList();
        List<String> archives = new ArrayList<>();
        List<String> damaged = new ArrayList<>();
        try {
            CopyStore.known(places).forEach(sha256 -> archives.add("*/" + sha256));
        } catch (IOException e) {
            LOG.warn("the list of copies cannot be read: {}", e.toString());
        }
        try (DirectoryStream<Path> hops = Files.newDirectoryStream(places.backups(), Files::isDirectory)) {
            for (Path hop : hops) {
                if (knownToBeDamaged(hop.resolve(node))) {
                    damaged.add(String.valueOf(hop.getFileName()));
                    continue;
                }
                List<String> digests = BackupVerifier.archives(hop.resolve(node)).keySet().stream()
                        .filter(sha256 -> sha256.matches("[0-9a-f]{64}"))
                        .toList();
                digests.forEach(sha256 -> archives.add(hop.getFileName() + "/" + sha256));
                DurableFiles.readText(hop.resolve(node).resolve(MOUNTS))
                        .ifPresent(saved -> mounts.stream()
                                .filter(mount -> saved.lines()
                                        .noneMatch(line ->
                                                line.startsWith(mount.getName().replaceFirst(":", "|") + "|")))
                                .forEach(mount -> mount.addAllMissingFrom(digests)));
            }
        } catch (IOException | DirectoryIteratorException e) {
            return BackupInventory.newBuilder()
                    .addAllArchives(archives.stream().limit(MAX_INVENTORY).toList())
                    .addAllMounts(current)
                    .setComplete(Files.notExists(places.backups(), LinkOption.NOFOLLOW_LINKS))
                    .build();
        }
        return BackupInventory.newBuilder()
                .addAllDamaged(damaged.stream().sorted().limit(MAX_PROBLEMS).toList())
                .addAllArchives(archives.stream().limit(MAX_INVENTORY).toList())
                .addAllMounts(mounts.stream().map(Mount.Builder::build).toList())
                .setComplete(archives.size() <= MAX_INVENTORY)
                .build();
    }

    /** Whether the last verification has failed, and nobody has touched the backup since, for example to put an intact copy there. */
    private static boolean knownToBeDamaged(Path directory) throws IOException {
        Path record = recordOf(directory);
        if (!Files.isDirectory(directory) || !Files.isRegularFile(record)) {
            return false;
        }
        try {
            if (Backup.parseFrom(Files.readAllBytes(record)).getProblem().isEmpty()) {
                return false;
            }
        } catch (InvalidProtocolBufferException unreadable) {
            return false;
        }
        FileTime failedAt = Files.getLastModifiedTime(record);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                // No copying tool can set the time of change.
                if (((FileTime) Files.getAttribute(file, "unix:ctime")).compareTo(failedAt) > 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Copies the list of a Compose backup's mounts beside its archive, which a survey has no time to read. */
    static void recordMounts(StepContext context, Path backup) throws IOException {
        if (new RestoreLayout(context).movesMounts() && Files.isDirectory(backup)) {
            Optional<byte[]> list =
                    DurableFiles.read(Path.of(context.values().text("${state.dir}"), "compose", "volumes", MOUNTS));
            if (list.isPresent()) {
                DurableFiles.write(backup.resolve(MOUNTS), list.get());
            }
        }
    }

    /** Lists the recorded backups, newest first. Checks the files without reading their content. */
    public synchronized BackupList list(long requestId) {
        List<String> problems = new ArrayList<>();
        BackupList.Builder all = BackupList.newBuilder().setRequestId(requestId);
        List<Backup> backups = recorded(problems);
        if (backups.size() > MAX_LISTED) {
            problems.add(0, "only the newest " + MAX_LISTED + " of " + backups.size() + " backups are listed");
        }
        backups.stream().limit(MAX_LISTED).map(BackupStore::asItIsNow).forEach(all::addBackups);
        replaced.list(problems).stream().sorted(NEWEST_FIRST).limit(MAX_LISTED).forEach(all::addReplaced);
        problems.stream()
                .limit(MAX_PROBLEMS)
                .map(problem -> Text.prefix(problem, MAX_PROBLEM))
                .forEach(all::addProblems);
        return all.build();
    }

    /**
     * Verifies the backups that a rollback needs, and records the outcomes for the list.
     *
     * @return the facts of the backup for the step's own hop; empty if the request names none
     * @throws ActionFailure if the backup is missing, changed or unreadable
     */
    SortedMap<String, String> verified(RunStep order, Progress progress)
            throws IOException, ActionFailure, InterruptedException {
        for (Map.Entry<String, String> later : order.getLaterBackupsMap().entrySet()) {
            verifiedOrFetched(order, later.getKey(), later.getValue(), progress);
        }
        return order.getBackupSha256().isEmpty()
                ? new TreeMap<>()
                : verifiedOrFetched(order, order.getBackupHop(), order.getBackupSha256(), progress);
    }

    private SortedMap<String, String> verifiedOrFetched(RunStep order, String hop, String sha256, Progress progress)
            throws IOException, ActionFailure, InterruptedException {
        Path directory = places.backup(JobId.hop(hop), order.getId().getNode());
        try {
            return verified(directory, sha256, progress);
        } catch (ActionFailure local) {
            if (!DAMAGE.contains(local.code()) || !order.hasCopy() || copies.isEmpty()) {
                throw local;
            }
            Backup original;
            try {
                if (!Files.exists(directory.resolveSibling(""))) {
                    // It may be a link to an earlier directory, whose disk is gone.
                    Files.deleteIfExists(directory.resolveSibling(""));
                }
                original = copies.get()
                        .fetch(order.getCopy().getRepository(), sha256, directory, progress)
                        .orElseThrow(() -> local);
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                throw new ActionFailure(
                        StepCode.COPY_FAILED,
                        "backup " + hop + " is not intact on the node, and its copy cannot be fetched: "
                                + e.getMessage());
            }
            SortedMap<String, String> facts = verifier.verify(directory, sha256, progress);
            synchronized (this) {
                DurableFiles.write(
                        recordOf(directory),
                        original.toBuilder()
                                .setHop(hop)
                                .setRollout(hop.substring(0, Math.max(0, hop.lastIndexOf('.'))))
                                .setPath(facts.getOrDefault("backup.path", ""))
                                .setSizeBytes(number(facts, BackupResult.BYTES))
                                .build()
                                .toByteArray());
            }
            return facts;
        }
    }

    /** Reads a backup completely, and records the outcome for the list. */
    SortedMap<String, String> verified(Path directory, String sha256, Progress progress)
            throws IOException, ActionFailure, InterruptedException {
        try {
            SortedMap<String, String> facts = verifier.verify(directory, sha256, progress);
            recordProblem(directory, sha256, "");
            return facts;
        } catch (ActionFailure e) {
            if (DAMAGE.contains(e.code())) {
                recordProblem(directory, sha256, Text.prefix(e.message(), MAX_PROBLEM));
            }
            throw e;
        }
    }

    private synchronized void recordProblem(Path directory, String sha256, String problem) {
        Path file = recordOf(directory);
        try {
            Backup backup = Backup.parseFrom(DurableFiles.read(file).orElse(new byte[0]));
            // A repeated failure is written again, because the time of the record says which files were read.
            boolean stillSound = problem.isEmpty() && backup.getProblem().isEmpty();
            if (backup.getSha256().equals(sha256) && !stillSound) {
                DurableFiles.write(
                        file,
                        backup.toBuilder()
                                .setVerified(problem.isEmpty())
                                .setProblem(problem)
                                .build()
                                .toByteArray());
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be updated: {}", file, e.toString());
        }
    }

    /**
     * Handles a completed step: records a new backup, and prunes old ones at the end of a rollout.
     *
     * @return further facts, for a backup of data that a restore is about to replace
     */
    Map<String, String> done(RunStep order, Phase phase, Map<String, String> facts, Instant now) throws IOException {
        Map<String, String> replacedData = Map.of();
        if (phase == Phase.BACKUP
                && !facts.getOrDefault(BackupResult.SHA256, "").isEmpty()) {
            Backup made = record(order, facts, now);
            BackupCensus.attach(places, places.backup(JobId.hop(made.getHop()), made.getNode()), now);
            replacedData = made.hasKeepUntil() ? ReplacedDataStore.facts(List.of(made), List.of()) : Map.of();
        }
        if (order.getPruneBackups()) {
            FileTrees.delete(places.precopy());
        }
        if (phase == Phase.CLEANUP || order.getPruneBackups()) {
            Set<String> needed = new TreeSet<>(order.getKeepBackupsList());
            needed.add(order.getId().getRolloutId());
            prune(needed, now);
            sweepClones();
        }
        return replacedData;
    }

    /** Deletes a completed backup that a step is about to repeat, because a recipe may reuse the dump that it finds. */
    synchronized void discardEarlier(Path directory) throws IOException {
        if (Files.exists(recordOf(directory))) {
            StoredPaths.discard(directory, places);
            Files.delete(recordOf(directory));
        }
    }

    /** Deletes what a failed step has left in a backup's directory. A completed backup has a record, and stays. */
    synchronized void discardIncomplete(Path directory) throws IOException {
        if (Files.notExists(recordOf(directory)) && FileTrees.exists(directory)) {
            StoredPaths.discard(directory, places);
            BackupDirectory.removeIfEmpty(directory.resolveSibling(""));
        }
    }

    private synchronized Backup record(RunStep order, Map<String, String> facts, Instant now) throws IOException {
        Backup made = Backup.newBuilder()
                .setRollout(order.getId().getRolloutId())
                .setHop(order.getValuesOrDefault(Values.HOP_ID, order.getId().getRolloutId()))
                .setNode(order.getId().getNode())
                .setAt(StepResults.timestamp(now))
                .setVersion(order.getValuesOrDefault(Values.RELEASE_PREVIOUS, ""))
                .setPath(facts.getOrDefault("backup.path", ""))
                .setSha256(facts.getOrDefault(BackupResult.SHA256, ""))
                .setSizeBytes(number(facts, BackupResult.BYTES))
                .setFiles(number(facts, "backup.files"))
                .setVerified(facts.getOrDefault("backup.verified", "").equals("true"))
                .build();
        if (!order.getValuesOrDefault(Values.HOP_RESTORE, "").isEmpty()) {
            made = made.toBuilder()
                    .setKeepUntil(StepResults.timestamp(now.plus(ReplacedFacts.RETENTION)))
                    .setExpires(order.getReplacedExpires())
                    .setComplete(order.getReplacedComplete())
                    .build();
        }
        Path record = recordOf(places.backup(JobId.hop(made.getHop()), made.getNode()));
        // A recipe may have saved elsewhere.
        DurableFiles.directories(record.resolveSibling(".").normalize(), DataLayout.BACKUPS_OF_A_HOP);
        DurableFiles.write(record, made.toByteArray());
        return made;
    }

    private static Instant madeAt(Backup b) {
        return Instant.ofEpochSecond(b.getAt().getSeconds(), b.getAt().getNanos());
    }

    private static long number(Map<String, String> facts, String name) {
        String text = facts.getOrDefault(name, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Keeps the newest backups, those that a running rollout or its rollback needs, and replaced data until it expires. */
    private synchronized void prune(Collection<String> neededRollouts, Instant now) {
        replaced.prune(now);
        int kept = 0;
        for (Backup b : recorded(new ArrayList<>())) {
            kept++;
            boolean expired = b.getExpires() && b.getKeepUntil().getSeconds() <= now.getEpochSecond();
            if (kept > keep && !neededRollouts.contains(b.getRollout()) && (!b.hasKeepUntil() || expired)) {
                try {
                    remove(b);
                    LOG.info("backup {} of {} was removed: {} newer ones are kept", b.getHop(), b.getNode(), keep);
                } catch (IOException e) {
                    LOG.warn("backup {} of {} cannot be removed: {}", b.getHop(), b.getNode(), e.toString());
                }
            }
        }
    }

    private void sweepClones() {
        try {
            new ClonePlaces(places.backups()).sweep();
        } catch (IOException e) {
            LOG.warn("the clones of removed backups cannot be deleted: {}", e.toString());
        }
    }

    /** The directory with data that a hop has replaced. */
    public Optional<Path> replacedDirectory(String hop, String node) throws IOException {
        return replaced.find(hop, node);
    }

    /** The backup that a hop has made before it restored another. */
    public Optional<Backup> replacedArchive(String hop, String node) {
        return recorded(hop, node).filter(Backup::hasKeepUntil);
    }

    /** Deletes the data that a hop has replaced, and no ordinary backup. Returns the paths that had some. */
    public synchronized List<Path> discardReplaced(String hop, String node) throws IOException {
        List<Path> deleted = new ArrayList<>(replaced.discard(hop, node));
        Optional<Backup> archive = replacedArchive(hop, node);
        if (archive.isPresent()) {
            remove(archive.get());
            deleted.add(places.backup(hop, node));
            sweepClones();
        }
        return deleted;
    }

    /** When the backup was made that a step restores; empty if it restores none, or the backup has no record. */
    Optional<Instant> timeOfRestored(RunStep order, Phase phase) {
        return phase == Phase.RESTORE
                ? recorded(order.getBackupHop(), order.getId().getNode()).map(BackupStore::madeAt)
                : Optional.empty();
    }

    private Optional<Backup> recorded(String hop, String node) {
        return recorded(new ArrayList<>()).stream()
                .filter(b -> b.getHop().equals(hop) && b.getNode().equals(node))
                .findFirst();
    }

    private void remove(Backup b) throws IOException {
        Path directory = places.backup(b.getHop(), b.getNode());
        FileTrees.delete(directory);
        Files.deleteIfExists(recordOf(directory));
        BackupDirectory.removeIfEmpty(directory.resolveSibling(""));
    }

    private static Path recordOf(Path directory) {
        return directory.resolveSibling(RECORD + directory.getFileName());
    }

    private List<Backup> recorded(List<String> problems) {
        List<Backup> all = new ArrayList<>();
        Path root = places.backups();
        if (Files.notExists(root, LinkOption.NOFOLLOW_LINKS)) {
            return all;
        }
        try (DirectoryStream<Path> hops = Files.newDirectoryStream(root, Files::isDirectory)) {
            for (Path hop : hops) {
                try (DirectoryStream<Path> records = Files.newDirectoryStream(hop, RECORD + "*")) {
                    for (Path file : records) {
                        read(file, all, problems);
                    }
                }
            }
        } catch (IOException e) {
            problems.add(places.missingBackups().orElse("the backups cannot be listed: " + e));
        }
        all.sort(NEWEST_FIRST);
        return all;
    }

    private void read(Path file, List<Backup> all, List<String> problems) throws IOException {
        try {
            Backup b = Backup.parseFrom(Files.readAllBytes(file));
            if (recordOf(places.backup(JobId.hop(b.getHop()), b.getNode())).equals(file)) {
                // Release 1.3.0 did not record an agreement, so the data that it replaced does not expire.
                all.add(
                        b.hasKeepUntil()
                                ? b.toBuilder().setExpires(b.getExpires()).build()
                                : b);
            } else {
                problems.add(file + " is the record of another backup");
            }
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            problems.add(file + " cannot be read: " + e.getMessage());
        }
    }

    private static Backup asItIsNow(Backup b) {
        try {
            Path archive = Path.of(b.getPath());
            Optional<Path> lost = Files.isRegularFile(archive) ? Bulk.missingClones(archive) : Optional.empty();
            if (lost.isPresent()) {
                return b.toBuilder()
                        .setProblem("its clones in " + lost.get() + " are missing; check that their disk is mounted")
                        .build();
            }
            long size = Files.isRegularFile(archive) ? Bulk.sizeWith(archive) : -1;
            return size == b.getSizeBytes()
                    ? b
                    : b.toBuilder()
                            .setProblem(
                                    size < 0
                                            ? "the archive is missing"
                                            : "expected an archive of " + b.getSizeBytes() + " bytes, found " + size)
                            .build();
        } catch (IOException | InvalidPathException e) {
            return b.toBuilder()
                    .setProblem("cannot check the archive: " + e.getMessage())
                    .build();
        }
    }

    /** The backups on the node, and its copies in the repository that the request names. */
    public BackupList list(ListBackups request) throws InterruptedException {
        BackupList.Builder all = list(request.getRequestId()).toBuilder();
        if (copies.isPresent()) {
            copies.get().list(request, all);
        }
        all.addAllDrills(new DrillRecords(places).all());
        return all.build();
    }
}

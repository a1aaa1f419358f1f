package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.sandbox.MountEntry;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.store.TreeSize;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds up, for each file system, what backups and restores will write. Replaced data is kept, so a restore frees nothing. */
public final class RoomEstimate {
    private static final Duration MOUNTS_LIMIT = Duration.ofMinutes(5);

    /** The share of a stored tree that may change during a rollout, and that its rollback then restores. */
    private static final double CHANGING = 0.015;

    private static final long INDEX_BYTES_PER_FILE = 200;

    /** On average, a file leaves half of its last block unused. */
    private static final long SLACK_BYTES_PER_FILE = 2048;

    /** The rates of a backup on a small server, for a plan that has no measured durations. */
    private static final long FILES_PER_SECOND = 50_000;

    private static final long BYTES_PER_SECOND = 100 << 20;

    private final StepContext context;
    private final RestoreLayout layout;
    private final List<Path> omitted;

    /** Whether {@link #omitted} is complete. */
    private final boolean knowsOmitted;

    private final List<Path> origins;
    private final List<MountEntry> mounts = MountEntry.all();
    private final Map<Object, Demand> demands = new LinkedHashMap<>();
    private long files;
    private long dataBytes;
    private long archivedBytes;
    private boolean clones;

    /** The bytes by purpose on the file system of a path. */
    private record Demand(Path path, Map<String, Long> bytes) {}

    public RoomEstimate(StepContext context, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        this(context, omittedMounts(new RestoreLayout(context), deadline), true);
    }

    private RoomEstimate(StepContext context, List<Path> omitted, boolean knowsOmitted) throws IOException {
        this.context = context;
        this.layout = new RestoreLayout(context);
        this.omitted = omitted;
        this.knowsOmitted = knowsOmitted;
        this.origins = layout.origins();
    }

    private static List<Path> omittedMounts(RestoreLayout layout, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        return layout.movesMounts() ? layout.omittedMounts(Optional.empty(), deadline) : List.of();
    }

    /** An estimate that does not ask which Compose mounts would be restored. It counts none of them, and so never demands more. */
    public static RoomEstimate ahead(StepContext context) throws IOException {
        return new RoomEstimate(context, List.of(), !new RestoreLayout(context).movesMounts());
    }

    /** Adds an archive that is still to be made, without compression, and optionally a rollback to it. */
    public void addBackup(Work.Archive archive, boolean withRollback) throws IOException, InterruptedException {
        Path file = layout.path(archive.to()).orElse(context.places().backups());
        List<Path> paths = layout.origins(archive);
        List<Path> stored = StoredPaths.among(paths, paths, context);
        BackupSource saved = new BackupSource(paths);
        BackupSource restored = new BackupSource(paths);
        boolean restorable = withRollback && layout.restorePhase().isPresent();
        for (Path path : paths) {
            boolean isStored = stored.contains(path);
            long bytes = isStored ? addTree(file, path, paths) : addArchived(file, saved.size(path));
            if (restorable && !isStored && layout.needsSecondBackup()) {
                add(file, "the backup that a rollback makes first", bytes);
            }
            for (Work.Restore restore : restorable ? restoresOf(file, path) : List.<Work.Restore>of()) {
                boolean partial = isStored && isPartial(restore, path);
                if (partial || knowsOmitted) {
                    addEntry(restore, path.getFileName(), partial ? changes(bytes) : restored.sizeOnDisk(path));
                }
            }
        }
    }

    /** Adds those of the paths that no archive names, because the recipe saves them in its own way. */
    public void addFiles(List<Path> paths) throws IOException, InterruptedException {
        BackupSource saved = new BackupSource(paths);
        for (Path path : paths) {
            if (!origins.contains(path)) {
                add(context.places().backups(), "the backup", saved.size(path));
            }
        }
    }

    /** Returns the bytes. */
    private long addArchived(Path file, long bytes) throws IOException {
        dataBytes += bytes;
        archivedBytes += bytes;
        add(file, "the backup", bytes);
        return bytes;
    }

    /** Returns the tree's size. A clone takes room only when its file changes, and then on that file's disk. */
    private long addTree(Path file, Path tree, List<Path> paths) throws IOException, InterruptedException {
        TreeSize size = TreeSizes.of(context, tree, paths);
        files += size.files();
        dataBytes += size.bytes();
        clones |= size.cloned();
        Path place = size.cloned() ? tree : file;
        double unsavedFiles = (double) size.files() * size.unsavedBytes() / Math.max(1, size.bytes());
        long content = size.cloned() ? 0 : size.unsavedBytes() + (long) (unsavedFiles * SLACK_BYTES_PER_FILE);
        add(place, "the backup", content + size.files() * INDEX_BYTES_PER_FILE);
        add(place, "files that change meanwhile", changes(size.bytes()));
        return size.bytes();
    }

    private static long changes(long bytes) {
        return (long) (bytes * CHANGING);
    }

    private List<Work.Restore> restoresOf(Path file, Path path) {
        Optional<?> archive = Optional.of(RestoreAction.stem(file));
        return restores().stream()
                .filter(restore -> !omitted.contains(path.getFileName())
                        && layout.path(restore.from()).map(RestoreAction::stem).equals(archive))
                .toList();
    }

    private boolean isPartial(Work.Restore restore, Path tree) throws IOException {
        Optional<Path> to = layout.path(restore.to());
        return to.isPresent()
                && layout.replacedBy(restore, to.get()).stream().anyMatch(path -> path.endsWith(tree.getFileName()));
    }

    /** The size of the files that the added backups save. */
    public long bytes() {
        return dataBytes;
    }

    public boolean clones() {
        return clones;
    }

    /** How long the phase {@code backup} takes for them. A stored tree is saved before it, and then only walked. */
    public Duration duration() {
        return Duration.ofMillis(files * 1000 / FILES_PER_SECOND + archivedBytes * 1000 / BYTES_PER_SECOND);
    }

    /** Adds the restore of the step's existing backup, which is read for that. */
    public void addRestore(Progress progress) throws ActionFailure, IOException, InterruptedException {
        for (Work.Restore restore : restores()) {
            Optional<Path> from = layout.path(restore.from()).map(RestoreAction::locate);
            if (from.isPresent() && Files.isRegularFile(from.get())) {
                measure(restore, from.get(), progress);
            }
        }
    }

    /** The same pass yields the backup's list of Compose mounts, so that a changed mount is refused before the stop. */
    private void measure(Work.Restore restore, Path archive, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        Path lists = Files.createTempDirectory(context.places().backups(), ".measured");
        try {
            ArchiveJob job = ArchiveJob.of(
                            ArchiveJob.Operation.MEASURE, archive, ArchiveJob.into(lists, omitted), "", context)
                    .with(layout.replacedBy(restore, layout.path(restore.to()).orElse(lists)));
            for (Map.Entry<Path, Long> entry :
                    ArchiveRunner.run(job, progress).sizes().entrySet()) {
                addEntry(restore, entry.getKey(), entry.getValue());
            }
            if (layout.movesMounts() && Files.exists(lists.resolve(ArchiveOperations.MOUNT_LIST))) {

                layout.requireSameMounts(lists, Deadline.in(MOUNTS_LIMIT, context.clock()));
            }
        } finally {
            FileTrees.delete(lists);
        }
    }

    /** Fails with DISK_FULL unless everything fits above the agent's floor. */
    public void require() throws ActionFailure, IOException {
        Optional<String> shortage = shortage();
        if (shortage.isPresent()) {
            throw new ActionFailure(StepCode.DISK_FULL, shortage.get());
        }
    }

    /** What is needed and free on each file system. */
    public String needs() throws IOException {
        List<String> all = new ArrayList<>();
        for (Demand demand : demands.values()) {
            all.add(Text.size(needed(demand)) + " of the " + Text.size(DiskSpace.free(demand.path())) + " free at "
                    + demand.path());
        }
        return String.join(" and ", all);
    }

    /** Each file system that lacks room, with the ways out. */
    public Optional<String> shortage() throws IOException {
        List<String> all = new ArrayList<>();
        for (Demand demand : demands.values()) {
            long free = DiskSpace.free(demand.path());
            if (free < needed(demand)) {
                String parts = demand.bytes().entrySet().stream()
                        .map(part -> Text.size(part.getValue()) + " for " + part.getKey())
                        .collect(Collectors.joining(", "));
                all.add("the file system of " + demand.path() + " has " + Text.size(free) + " free, but needs " + parts
                        + " and a reserve of " + Text.size(context.diskFloorBytes()) + " (limits.disk_floor); free "
                        + Text.size(needed(demand) - free) + " there" + otherWaysOut(demand));
            }
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", all));
    }

    private long needed(Demand demand) {
        return demand.bytes().values().stream().reduce(context.diskFloorBytes(), Long::sum);
    }

    private String otherWaysOut(Demand demand) throws IOException {
        boolean hasBackups =
                fileSystem(demand.path()).equals(fileSystem(context.places().backups()));
        boolean canSkip = layout.movesMounts() || context.recipe().parameters().containsKey("skip");
        return (hasBackups
                        ? ", or delete old backups and lower backups.keep, or set backups.directory to another disk"
                        : "")
                + (canSkip ? ", or add large paths to the parameter skip" : "");
    }

    private List<Work.Restore> restores() {
        return layout.actions(layout.restorePhase())
                .map(ActionSpec::work)
                .filter(Work.Restore.class::isInstance)
                .map(Work.Restore.class::cast)
                .toList();
    }

    private void addEntry(Work.Restore restore, Path name, long bytes) throws IOException, InterruptedException {
        Optional<Path> to = layout.path(restore.to());
        if (to.isEmpty()) {
            return;
        }
        Path place = to.get().resolve(name);
        Optional<Path> origin = origins.stream()
                .filter(path -> path.endsWith(name) && Files.isDirectory(path))
                .findFirst();
        if (!layout.isScratch(to.get())) {
            addTarget(place, bytes);
        } else if (origin.isPresent() && layout.holdsMounts(to.get())) {
            addTarget(origin.get(), bytes);
        } else {
            add(to.get(), "the unpacked backup", bytes);
            // These scripts link the unpacked files into place, or copy them to another file system.
            if (origin.isPresent()
                    && context.recipe()
                            .execution()
                            .scripts()
                            .keySet()
                            .containsAll(Set.of("restore-lib", "replace-lib"))) {
                addTarget(origin.get(), fileSystem(origin.get()).equals(fileSystem(to.get())) ? 0 : bytes);
            }
        }
    }

    /** What belongs on a nested mount is unpacked with its directory, and copied from there. */
    private void addTarget(Path directory, long bytes) throws IOException, InterruptedException {
        Path real = FileTrees.realPath(directory);
        add(real, "the restored files", bytes);
        BackupSource source = new BackupSource(origins);
        for (Path point : mounts.stream()
                .filter(MountEntry::writable)
                .map(MountEntry::point)
                .distinct()
                .toList()) {
            if (point.startsWith(real) && !point.equals(real) && !source.omits(real, point)) {
                add(point, "the restored files", Math.min(bytes, source.sizeOnDisk(point)));
            }
        }
    }

    private void add(Path path, String purpose, long bytes) throws IOException {
        if (bytes > 0) {
            Path real = existing(path).toRealPath();
            demands.computeIfAbsent(fileSystem(real), key -> new Demand(real, new LinkedHashMap<>()))
                    .bytes()
                    .merge(purpose, bytes, Long::sum);
        }
    }

    /** The subvolumes of Btrfs have device numbers of their own, but share their free space. */
    static Object fileSystem(Path path) throws IOException {
        Path at = existing(path);
        try {
            if (Files.getFileStore(at).type().equals("btrfs")) {
                return Files.getFileStore(at).name();
            }
        } catch (IOException notInTheMountTable) {
            // As in a chroot.
        }
        return Files.getAttribute(at, "unix:dev");
    }

    private static Path existing(Path path) {
        return Files.exists(path)
                ? path
                : existing(Objects.requireNonNull(path.toAbsolutePath().getParent()));
    }
}

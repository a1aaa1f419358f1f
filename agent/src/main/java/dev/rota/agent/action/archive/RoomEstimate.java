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

    private final StepContext context;
    private final RestoreLayout layout;
    private final List<Path> omitted;
    private final List<Path> origins;
    private final List<MountEntry> mounts = MountEntry.all();
    private final Map<Object, Demand> demands = new LinkedHashMap<>();

    /** The bytes by purpose on the file system of a path. */
    private record Demand(Path path, Map<String, Long> bytes) {}

    public RoomEstimate(StepContext context, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        this.context = context;
        this.layout = new RestoreLayout(context);
        this.omitted = layout.movesMounts() ? layout.omittedMounts(Optional.empty(), deadline) : List.of();
        this.origins = layout.origins();
    }

    /** Adds an archive that is still to be made, without compression, and optionally a rollback to it. */
    public void addBackup(Work.Archive archive, boolean withRollback) throws IOException, InterruptedException {
        Path file = layout.path(archive.to()).orElse(context.places().backups());
        List<Path> paths = layout.origins(archive);
        long bytes = 0;
        for (Path path : paths) {
            TreeSize size = TreeSizes.of(context, path, paths);
            bytes += size.bytes();
            add(file, "the backup", size.cloned() ? 0 : size.unsavedBytes());
        }
        if (!withRollback || layout.restorePhase().isEmpty()) {
            return;
        }
        if (layout.needsSecondBackup()) {
            add(file, "the backup that a rollback makes first", bytes);
        }
        for (Work.Restore restore : restores()) {
            if (layout.path(restore.from()).map(RestoreAction::stem).equals(Optional.of(RestoreAction.stem(file)))) {
                BackupSource restored = new BackupSource(paths);
                for (Path path : paths) {
                    if (!omitted.contains(path.getFileName())) {
                        addEntry(restore, path.getFileName(), restored.sizeOnDisk(path));
                    }
                }
            }
        }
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
        for (Demand demand : demands.values()) {
            long needed = demand.bytes().values().stream().reduce(context.diskFloorBytes(), Long::sum);
            long free = DiskSpace.free(demand.path());
            if (free < needed) {
                String parts = demand.bytes().entrySet().stream()
                        .map(part -> Text.size(part.getValue()) + " for " + part.getKey())
                        .collect(Collectors.joining(", "));
                throw new ActionFailure(
                        StepCode.DISK_FULL,
                        "the file system of " + demand.path() + " has " + Text.size(free) + " free, but needs " + parts
                                + " and a reserve of " + Text.size(context.diskFloorBytes())
                                + " (limits.disk_floor); free " + Text.size(needed - free) + " there"
                                + (layout.movesMounts() ? ", or add large mounts to skip" : ""));
            }
        }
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
                add(point, "the restored files", source.sizeOnDisk(point));
            }
        }
    }

    private void add(Path path, String purpose, long bytes) throws IOException {
        if (bytes > 0) {
            demands.computeIfAbsent(fileSystem(path), key -> new Demand(existing(path), new LinkedHashMap<>()))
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

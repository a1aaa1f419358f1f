package dev.rota.agent.copy;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.ProgressMeter;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.ArchiveTrees;
import dev.rota.agent.action.archive.BackupVerifier;
import dev.rota.agent.config.CopySettings;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.text.Text;
import dev.rota.enrollment.LocalHost;
import dev.rota.file.DurableFiles;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.ResticSecrets;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import dev.rota.internal.restic.Snapshots;
import dev.rota.net.PemFiles;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.CopyOrder;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.RepositoryCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** This node's copies in a restic repository. One step at a time may copy or fetch; lists can be made beside it. */
public final class CopyStore {
    /** The coordinator waits a little longer. */
    private static final Duration FOR_LISTS = Duration.ofSeconds(20);

    private static final Duration FOR_STEPS = Duration.ofMinutes(1);
    private static final int MAX_LISTED = 200;
    private static final int MAX_PROBLEM = 500;
    private static final String DIGESTS = "digests";
    private static final String FAILURE = "failure";
    private static final String COPIED = "copied";

    private final StepContext context;
    private final String node;
    private final CopySettings settings;
    private final Path ca;
    private final Path directory;
    private final RepositoryChecks checks;

    public CopyStore(String node, StepContext context, CopySettings settings, Path ca) {
        this.node = node;
        this.context = context;
        this.settings = settings;
        this.ca = ca;
        this.directory = context.places().copies();
        this.checks = new RepositoryChecks(directory.resolve("check"), context.clock());
    }

    /** The digests of the backups that the repository had when it was last listed. */
    public static List<String> known(DataLayout places) throws IOException {
        return DurableFiles.readText(places.copies().resolve(DIGESTS))
                .orElse("")
                .lines()
                .toList();
    }

    /** Adds the copies to a list of backups, or why they are unknown. */
    public void list(ListBackups request, BackupList.Builder list) throws InterruptedException {
        String repository = request.getRepository();
        Deadline deadline = Deadline.in(FOR_LISTS, context.clock());
        try {
            if (repository.isEmpty()) {
                Files.deleteIfExists(directory.resolve(DIGESTS));
                return;
            }
            list.setCopyFailure(Text.prefix(
                    DurableFiles.readText(directory.resolve(FAILURE)).orElse(""), MAX_PROBLEM));
            Restic restic = restic(repository);
            Snapshots listed = restic.snapshots(FOR_LISTS);
            List<Snapshot> all = listed.all();
            listed.problem().ifPresent(list::addProblems);
            copied().stream()
                    .reduce((earlier, later) -> later)
                    .filter(id -> all.stream().noneMatch(snapshot -> Snapshot.isNamedBy(snapshot.id(), id)))
                    .ifPresent(list::setLostCopy);
            if (request.hasCheckAfterSeconds()) {
                checks.start(restic, repository, Duration.ofSeconds(request.getCheckAfterSeconds()));
                checks.await(deadline);
            }
            checks.last(repository).ifPresent(list::setCheck);
            copies(all).stream().map(Copy::described).limit(MAX_LISTED).forEach(list::addCopies);
            exposedKey(repository, all)
                    .map(problem -> Text.prefix(problem, MAX_PROBLEM))
                    .ifPresent(list::setCopyFailure);
        } catch (IOException e) {
            list.setRepositoryProblem(Text.prefix(String.valueOf(e.getMessage()), MAX_PROBLEM));
        }
    }

    /** Fails unless the repository can be read, and may take this node's copies. */
    public void test(String repository) throws IOException, InterruptedException {
        var unused = copiesBeforeWriting(repository);
    }

    private List<Copy> copiesBeforeWriting(String repository) throws IOException, InterruptedException {
        List<Snapshot> all = restic(repository).snapshots(FOR_STEPS).all();
        Optional<String> problem = exposedKey(repository, all);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return copies(all);
    }

    private Optional<String> exposedKey(String repository, List<Snapshot> all) throws IOException {
        return SnapshotKind.NODE.conflictingHosts(node, LocalHost.name(), all).stream()
                .findFirst()
                .map(
                        host -> repository + " has backups of the coordinator on " + host
                                + ", so this host can read the key of the certificate authority. Give the coordinator a repository"
                                + " and a password of its own, then forget and prune what 'restic snapshots --tag kind=coordinator' lists here");
    }

    /** Records the setup as it is before a rollout changes it. Returns the paths that were left out for their size. */
    public List<Path> captureSetup(StepContext step, String rollout, Deadline deadline)
            throws IOException, InterruptedException {
        Path partial = fresh(directory.resolve("setups.partial"));
        List<Path> omitted = NodeSetup.capture(step, settings.setup(), partial.resolve(rollout), deadline);
        // The setup of an earlier rollout whose copy has failed is of another time, and is given up.
        FileTrees.delete(directory.resolve("setups"));
        DurableFiles.move(partial, directory.resolve("setups"));
        return omitted;
    }

    /** Copies those of the backups that the repository lacks. */
    public void copy(CopyOrder order, List<Backup> backups, Progress progress, Consumer<String> output)
            throws ActionFailure, IOException, InterruptedException {
        Restic restic = restic(order.getRepository());
        List<Copy> present = copiesBeforeWriting(order.getRepository());
        List<String> complete = new ArrayList<>(copied());
        complete.removeIf(id -> present.stream().noneMatch(copy -> copy.isNamedBy(id)));
        for (Backup backup : backups) {
            if (present.stream()
                    .noneMatch(copy ->
                            copy.holds(backup.getSha256()) && complete.stream().anyMatch(copy::isNamedBy))) {
                Restic.Saved saved = copy(restic, backup, order.getHopsOrThrow(backup.getHop()), progress);
                complete.add(saved.id());
                DurableFiles.write(directory.resolve(COPIED), String.join("\n", complete));
                output.accept("copied backup " + backup.getHop() + " as snapshot " + Snapshot.shortId(saved.id()) + "; "
                        + saved.addedBytes() + " bytes were new\n");
            }
        }
    }

    /** Copies the installed release, unless a package installs it or the repository has it. */
    public void copyRelease(String repository, String rollout, String version, Progress progress)
            throws IOException, InterruptedException {
        SetupList list = SetupList.parse(DurableFiles.readText(
                        directory.resolve("setups").resolve(rollout).resolve(SetupList.ENTRY))
                .orElse(""));
        if (!list.paths(SetupList.Item.RELEASE).isEmpty()) {
            Restic restic = restic(repository);
            new ReleaseCopies(node, installation(), restic.snapshots(FOR_STEPS).all())
                    .copy(restic, version, list, progress);
        }
    }

    /** The snapshots that this agent has completed, oldest first. restic also keeps that of a run which has failed to read a file. */
    private List<String> copied() throws IOException {
        return DurableFiles.readText(directory.resolve(COPIED))
                .orElse("")
                .lines()
                .toList();
    }

    private Restic.Saved copy(Restic restic, Backup backup, String holder, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        Path source = context.places().backup(backup.getHop(), backup.getNode());
        if (!BackupVerifier.archives(source).containsKey(backup.getSha256())) {
            throw new IOException("its archive is not in " + source);
        }
        Path tree = fresh(staging("outgoing"));
        try {
            trees(progress).unpack(source, tree);
            Map<String, String> tags = CopyTags.of(backup, holder);
            // The setup is that of the rollout's first hop.
            Path setup = directory.resolve("setups").resolve(backup.getRollout());
            if (backup.getHop().equals(backup.getRollout() + ".1") && Files.exists(setup.resolve(SetupList.ENTRY))) {
                for (Path entry : FileTrees.entries(setup)) {
                    FileTrees.copy(entry, tree.resolve(setup.relativize(entry)), bytes -> {});
                }
                tags.put(CopyTags.SETUP, "yes");
            }
            Content content = Content.of(tree);
            tags.putAll(Map.of(
                    Restic.INSTALLATION,
                    installation(),
                    CopyTags.RECIPE,
                    context.recipe().name(),
                    CopyTags.CONTENT,
                    content.tag()));
            try (ProgressMeter meter = progress.start("copying " + backup.getHop(), content.bytes())) {
                return restic.backup(tree, tags, meter::add);
            }
        } finally {
            FileTrees.delete(tree);
        }
    }

    /** Forgets this installation's copies of this node, except those of the newest backups and of some rollouts. */
    public void forgetOld(CopyOrder order, Collection<String> neededRollouts) throws IOException, InterruptedException {
        if (order.getKeep() == 0) {
            return;
        }
        Optional<RepositoryCheck> failed = checks.last(order.getRepository())
                .filter(check -> !check.getDamage().isEmpty());
        if (failed.isPresent()) {
            throw new IOException("the repository has failed its last check, so the new copy may be damaged too");
        }
        Restic restic = restic(order.getRepository());
        Snapshots listed = restic.snapshots(FOR_STEPS);
        List<Copy> own = own(listed);
        List<String> newest = own.stream()
                .map(copy -> copy.backup().getSha256())
                .distinct()
                .limit(order.getKeep())
                .toList();
        Map<Boolean, List<Copy>> kept = own.stream()
                .collect(Collectors.partitioningBy(
                        copy -> newest.contains(copy.backup().getSha256())
                                || neededRollouts.contains(copy.backup().getRollout())));
        Stream<Snapshot> releases =
                new ReleaseCopies(node, installation(), listed.all()).neededByNone(kept.getOrDefault(true, List.of()));
        restic.forget(
                Stream.concat(kept.getOrDefault(false, List.of()).stream().map(Copy::snapshot), releases)
                        .toList(),
                Restic.LOCK_PATIENCE);
    }

    private List<Copy> own(Snapshots listed) throws IOException {
        return copies(listed.all()).stream()
                .filter(copy -> !copy.described().getForeign())
                .toList();
    }

    /** The newest copy that this installation has made of this node. Fails if an unreadable snapshot is the one that it made last. */
    public Optional<Copy> newest(String repository) throws IOException, InterruptedException {
        Snapshots listed = restic(repository).snapshots(FOR_STEPS);
        List<Copy> own = own(listed);
        Optional<String> last = copied().stream().reduce((earlier, later) -> later);
        if (last.isPresent() && !own.isEmpty() && own.stream().noneMatch(copy -> copy.isNamedBy(last.get()))) {
            throw new IOException(
                    "the latest copy, snapshot " + Snapshot.shortId(last.get()) + ", is missing or unreadable");
        }
        return own.stream().findFirst();
    }

    /** Records why the latest copy has failed; empty if it has succeeded. */
    public void recordFailure(String failure) throws IOException {
        if (failure.isEmpty()) {
            Files.deleteIfExists(directory.resolve(FAILURE));
        } else {
            DurableFiles.directories(directory);
            DurableFiles.write(directory.resolve(FAILURE), failure);
        }
    }

    /** Makes a backup's directory from its copy, and returns the backup's description. Empty if the repository has no such copy. */
    public Optional<Backup> fetch(String repository, String sha256, Path target, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        Optional<Copy> copy = copies(restic(repository).snapshots(FOR_STEPS).all()).stream()
                .filter(candidate -> candidate.holds(sha256))
                .findFirst();
        if (copy.isEmpty()) {
            return Optional.empty();
        }
        Path tree = fresh(staging("incoming"));
        try {
            download(repository, copy.get(), tree, progress);
            DurableFiles.directories(target.resolveSibling(""), DataLayout.BACKUPS_OF_A_HOP);
            DurableFiles.directories(target);
            trees(progress).pack(tree, target);
            return Optional.of(copy.get().backup());
        } finally {
            FileTrees.delete(tree);
        }
    }

    /** Fetches and verifies a copy's files, as {@link ArchiveTrees} lays them out. */
    public void download(String repository, Copy copy, Path tree, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        Snapshot snapshot = copy.snapshot();
        long bytes = Content.bytesIn(snapshot.tag(CopyTags.CONTENT));
        new DiskSpace(tree, context.diskFloorBytes()).require(bytes);
        try (ProgressMeter meter =
                progress.start("fetching the copy of " + copy.backup().getHop(), bytes)) {
            restic(repository).restore(snapshot, List.of(), tree, meter::add);
        }
        if (!Content.of(tree).tag().equals(snapshot.tag(CopyTags.CONTENT))) {
            throw new IOException("snapshot " + Snapshot.shortId(snapshot.id()) + " lacks some of its files");
        }
    }

    /** Fetches and verifies a copy, and keeps nothing of it. */
    public void read(String repository, Copy copy, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        Path tree = fresh(staging("incoming"));
        try {
            download(repository, copy, tree, progress);
        } finally {
            FileTrees.delete(tree);
        }
    }

    private record Content(long entries, long bytes) {
        static Content of(Path tree) throws IOException {
            long[] totals = {0, 0};
            FileTrees.visit(tree, (file, found) -> {
                totals[0]++;
                totals[1] += found.isRegularFile() ? found.size() : 0;
                return true;
            });
            return new Content(totals[0], totals[1]);
        }

        static long bytesIn(String tag) {
            return tag.matches("\\d+/\\d{1,18}") ? Long.parseLong(tag.substring(tag.indexOf('/') + 1)) : 0;
        }

        String tag() {
            return entries + "/" + bytes;
        }
    }

    /** The copies of this node and its recipe, by the time of their backups, newest first. */
    private List<Copy> copies(List<Snapshot> all) throws IOException {
        String installation = installation();
        List<Copy> copies = all.stream()
                .filter(snapshot -> snapshot.tag(CopyTags.NODE).equals(node))
                .filter(snapshot ->
                        snapshot.tag(CopyTags.RECIPE).equals(context.recipe().name()))
                .flatMap(snapshot ->
                        CopyTags.read(snapshot, installation).map(described -> new Copy(snapshot, described)).stream())
                .sorted(Comparator.comparing(
                                (Copy copy) -> Instant.parse(copy.snapshot().tag("made")))
                        .reversed())
                .toList();
        synchronized (this) {
            DurableFiles.write(
                    directory.resolve(DIGESTS),
                    copies.stream()
                            .limit(MAX_LISTED)
                            .map(copy -> copy.described().getBackup().getSha256() + "\n")
                            .collect(Collectors.joining()));
        }
        return copies;
    }

    private Restic restic(String repository) throws IOException {
        DurableFiles.directories(directory, PosixFilePermissions.fromString("rwx------"));
        return new Restic(repository, ResticSecrets.read(settings.secrets()), Optional.of(directory.resolve("cache")));
    }

    private String installation() throws IOException {
        return Restic.installation(PemFiles.certificates(ca));
    }

    private ArchiveTrees trees(Progress progress) {
        return new ArchiveTrees(context.places().data(), context.diskFloorBytes(), progress);
    }

    /** An unpacked backup belongs on the disk that the operator has chosen for backups. */
    private Path staging(String name) {
        DataLayout places = context.places();
        return (places.backupsArePlaced() ? places.backups().resolve(".copies") : directory).resolve(name);
    }

    private static Path fresh(Path tree) throws IOException {
        DurableFiles.directories(tree.resolveSibling(""));
        FileTrees.delete(tree);
        return Files.createDirectory(tree);
    }
}

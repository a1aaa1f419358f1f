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
import dev.rota.net.PemFiles;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupCopy;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.CopyOrder;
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

    public CopyStore(String node, StepContext context, CopySettings settings, Path ca) {
        this.node = node;
        this.context = context;
        this.settings = settings;
        this.ca = ca;
        this.directory = context.places().copies();
    }

    /** The digests of the backups that the repository had when it was last listed. */
    public static List<String> known(DataLayout places) throws IOException {
        return DurableFiles.readText(places.copies().resolve(DIGESTS))
                .orElse("")
                .lines()
                .toList();
    }

    /** Adds the copies to a list of backups, or why they are unknown. */
    public void list(String repository, BackupList.Builder list) throws InterruptedException {
        try {
            if (repository.isEmpty()) {
                Files.deleteIfExists(directory.resolve(DIGESTS));
                return;
            }
            list.setCopyFailure(Text.prefix(
                    DurableFiles.readText(directory.resolve(FAILURE)).orElse(""), MAX_PROBLEM));
            List<Snapshot> all = restic(repository).snapshots(FOR_LISTS);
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
        List<Snapshot> all = restic(repository).snapshots(FOR_STEPS);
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
        // restic also keeps the snapshot of a run that has failed to read a file.
        List<String> complete = new ArrayList<>(DurableFiles.readText(directory.resolve(COPIED))
                .orElse("")
                .lines()
                .toList());
        complete.retainAll(present.stream().map(copy -> copy.snapshot().id()).toList());
        for (Backup backup : backups) {
            if (present.stream()
                    .noneMatch(copy -> copy.holds(backup.getSha256())
                            && complete.contains(copy.snapshot().id()))) {
                Restic.Saved saved = copy(restic, backup, order.getHopsOrThrow(backup.getHop()), progress);
                complete.add(saved.id());
                DurableFiles.write(directory.resolve(COPIED), String.join("\n", complete));
                output.accept("copied backup " + backup.getHop() + " as snapshot " + Snapshot.shortId(saved.id()) + "; "
                        + saved.addedBytes() + " bytes were new\n");
            }
        }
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
            if (backup.getHop().equals(backup.getRollout() + ".1") && Files.isDirectory(setup)) {
                FileTrees.copy(setup, tree.resolve(NodeSetup.ENTRY), bytes -> {});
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

    /**
     * Forgets this installation's copies of this node, except the newest ones and those of some rollouts.
     *
     * @throws IOException also if the repository has kept them, as an append-only one does
     */
    public void forgetOld(CopyOrder order, Collection<String> neededRollouts) throws IOException, InterruptedException {
        Restic restic = restic(order.getRepository());
        List<Copy> own = copies(restic.snapshots(FOR_STEPS)).stream()
                .filter(copy -> !copy.described().getForeign())
                .toList();
        List<Snapshot> old = own.stream()
                .skip(order.getKeep() == 0 ? own.size() : order.getKeep())
                .filter(copy ->
                        !neededRollouts.contains(copy.described().getBackup().getRollout()))
                .map(Copy::snapshot)
                .toList();
        if (!old.isEmpty()
                && restic.forget(old)
                && copies(restic.snapshots(FOR_STEPS)).stream()
                        .map(Copy::snapshot)
                        .anyMatch(old::contains)) {
            throw new IOException(order.getRepository() + " has kept them");
        }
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
        Restic restic = restic(repository);
        Optional<Copy> copy = copies(restic.snapshots(FOR_STEPS)).stream()
                .filter(candidate -> candidate.holds(sha256))
                .findFirst();
        if (copy.isEmpty()) {
            return Optional.empty();
        }
        Snapshot snapshot = copy.get().snapshot();
        Path tree = fresh(staging("incoming"));
        try {
            new DiskSpace(tree, context.diskFloorBytes()).require(Content.bytesIn(snapshot.tag(CopyTags.CONTENT)));
            restic.restore(snapshot, Optional.empty(), tree);
            if (!Content.of(tree).tag().equals(snapshot.tag(CopyTags.CONTENT))) {
                throw new IOException("snapshot " + Snapshot.shortId(snapshot.id()) + " lacks some of its files");
            }
            DurableFiles.directories(target.resolveSibling(""), DataLayout.BACKUPS_OF_A_HOP);
            DurableFiles.directories(target);
            trees(progress).pack(tree, target);
            return Optional.of(copy.get().described().getBackup());
        } finally {
            FileTrees.delete(tree);
        }
    }

    private record Copy(Snapshot snapshot, BackupCopy described) {
        boolean holds(String sha256) {
            return described.getBackup().getSha256().equals(sha256);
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

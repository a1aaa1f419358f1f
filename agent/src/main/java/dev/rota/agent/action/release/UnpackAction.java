package dev.rota.agent.action.release;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.ArchiveRunner;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.artifact.ArtifactFormat;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Compose;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Unpacks an archive into a directory that appears all at once and names the archive's digest in {@code .rota-artifact}. */
public final class UnpackAction implements Action<Work.Unpack> {
    /** The file that holds the digest of the artifact a directory was unpacked from. */
    static final String MARKER = ".rota-artifact";

    private final DigestCache verified;
    private final ReentrantLock preparing = new ReentrantLock();

    public UnpackAction(DigestCache verified) {
        this.verified = verified;
    }

    @Override
    public ActionResult perform(Work.Unpack work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path from = Path.of(work.from());
        Path to = ReleaseDirectories.existing(Path.of(work.to()), task.context());
        if (work.from().isEmpty()) {
            return ReleaseDirectories.requireKept(to, task.context());
        }
        requireArchive(from, task.context());
        Path parent = to.toAbsolutePath().getParent();
        if (!Files.isRegularFile(from) || parent == null) {
            throw new ActionFailure(StepCode.BAD_PATH, "cannot unpack " + from + ": it does not exist");
        }
        String digest = digest(from, task.context());
        if (!preparing.tryLock(task.deadline().remaining().toMillis(), TimeUnit.MILLISECONDS)) {
            throw new ActionFailure(StepCode.TIMED_OUT, "timed out waiting for another artifact to be unpacked");
        }
        try {
            unpack(from, digest, to, parent, task.context(), task.progress());
        } finally {
            preparing.unlock();
        }
        return ActionResult.at(task.context().clock().instant());
    }

    @Override
    public List<String> preview(Work.Unpack work) {
        return List.of("unpack " + work.from(), "to " + work.to());
    }

    private static void requireArchive(Path from, StepContext context) throws ActionFailure, IOException {
        Optional<ArtifactRef> artifact =
                context.artifact().filter(a -> context.places().artifact(a).equals(from));
        if (artifact.isPresent()) {
            FetchedArtifact fetched = new FetchedArtifact(artifact.get(), context);
            if (artifact.get().fileName().endsWith(Compose.IMAGE_SUFFIX)) {
                throw new ActionFailure(
                        StepCode.BAD_ARCHIVE,
                        "this node installs the product from an archive, but the release is a container image");
            }
            if (fetched.holdsPackages() || fetched.isExecutable()) {
                throw new ActionFailure(
                        StepCode.BAD_ARCHIVE,
                        "this node installs the product from an archive, but the release consists of "
                                + (fetched.holdsPackages() ? "packages" : ArtifactFormat.EXECUTABLE.description()));
            }
        }
    }

    private static void unpack(Path from, String digest, Path to, Path parent, StepContext context, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        if (marker(to).filter(digest::equals).isPresent()) {
            return;
        }
        boolean foreign = FileTrees.exists(to) && marker(to).isEmpty();
        if (foreign && ReleaseLinks.of(context).holdsInstalledRelease(to)) {
            // An operator has installed this release. The product may be running from it.
            return;
        }
        if (foreign && !ReleaseLinks.of(context).holdsReplacedRelease(to)) {
            throw new ActionFailure(StepCode.BAD_PATH, to + " exists and was not unpacked by Rota; move it away first");
        }
        Files.createDirectories(parent);
        FileTrees.sweep(to);
        Path fresh = FileTrees.beside(to);
        try {
            if (!takePrepared(context, digest, fresh)) {
                extract(from, digest, fresh, context, progress);
            }
            FileSystemSync.sync(parent);
            if (foreign) {
                // The artifact's digest must describe the files, so an adopted release is set aside instead of being
                // reused.
                Files.move(to, to.resolveSibling(to.getFileName() + ".before-rota"));
            }
            FileTrees.replace(fresh, to);
        } finally {
            FileTrees.delete(fresh);
        }
    }

    /** Unpacks the context's downloaded artifact in advance, for a later step to reuse. */
    public void prepare(StepContext context) throws ActionFailure, IOException, InterruptedException {
        ArtifactRef artifact = context.artifact().orElseThrow();
        Path tree = context.places().unpacked(artifact);
        preparing.lockInterruptibly();
        try {
            if (marker(tree).isEmpty()) {
                FileTrees.sweep(tree);
                Path fresh = FileTrees.beside(tree);
                try {
                    extract(
                            context.places().artifact(artifact),
                            artifact.sha256(),
                            fresh,
                            context,
                            new Progress(context.clock(), sample -> {}));
                    FileTrees.replace(fresh, tree);
                } finally {
                    FileTrees.delete(fresh);
                }
            }
        } finally {
            preparing.unlock();
        }
    }

    private static void extract(Path from, String digest, Path fresh, StepContext context, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        try {
            Files.createDirectory(fresh);
            ArchiveRunner.unpack(from, fresh, context, progress);
            FileTrees.delete(fresh.resolve(MARKER));
            Files.writeString(fresh.resolve(MARKER), digest + "\n");
            Optional<RunAs.Ids> owner = context.user().ids();
            if (owner.isPresent()) {
                FileTrees.own(fresh, owner.get().uid(), owner.get().gid());
            }
        } catch (IOException e) {
            if (DiskSpace.isFull(e)) {
                throw new ActionFailure(StepCode.DISK_FULL, "unpacking " + from.getFileName() + ": " + e.getMessage());
            }
            throw e;
        }
    }

    /** Moves a prepared tree into place and returns whether it did. The move works only within one file system. */
    private static boolean takePrepared(StepContext context, String digest, Path fresh) throws IOException {
        Optional<Path> tree = context.artifact()
                .filter(a -> a.sha256().equals(digest))
                .map(a -> context.places().unpacked(a));
        if (tree.isEmpty() || marker(tree.get()).filter(digest::equals).isEmpty()) {
            return false;
        }
        try {
            Files.move(tree.get(), fresh, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (AtomicMoveNotSupportedException e) {
            FileTrees.delete(tree.get());
            return false;
        }
    }

    private String digest(Path from, StepContext context) throws IOException, ActionFailure {
        Optional<ArtifactRef> artifact =
                context.artifact().filter(a -> context.places().artifact(a).equals(from));
        String found = verified.digest(artifact.map(context.places()::download).orElse(from));
        Optional<String> expected = artifact.map(ArtifactRef::sha256);
        if (expected.isPresent() && !expected.get().equals(found)) {
            throw new ActionFailure(
                    StepCode.DIGEST_MISMATCH, from + ": expected SHA-256 " + expected.get() + ", found " + found);
        }
        return found;
    }

    /** The digest in a directory's marker file, if it has one. */
    public static Optional<String> marker(Path directory) throws IOException {
        return Files.isDirectory(directory)
                ? DurableFiles.readText(directory.resolve(MARKER)).map(String::strip)
                : Optional.empty();
    }
}

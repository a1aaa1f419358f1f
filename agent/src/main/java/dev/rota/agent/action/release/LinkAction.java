package dev.rota.agent.action.release;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Atomically repoints a symbolic link and keeps the previous target in a second link. */
public final class LinkAction implements Action<Work.Link> {
    @Override
    public ActionResult perform(Work.Link work, ActionTask task) throws ActionFailure, IOException {
        Path link = Path.of(work.link());
        ReleaseLinks.of(task.context()).exposeAdopted();
        Path target = ReleaseDirectories.target(link, Path.of(work.target()), task.context());
        if (work.target().isEmpty() || !Files.exists(link.resolveSibling(target))) {
            throw new ActionFailure(
                    StepCode.BAD_PATH, "link " + link + " would point to " + target + ", which does not exist");
        }
        if (FileTrees.exists(link) && !Files.isSymbolicLink(link)) {
            throw new ActionFailure(StepCode.BAD_PATH, link + " exists and is not a symbolic link");
        }
        recordExecutable(link, link.resolveSibling(target), task.context());
        FileTrees.sweep(link);
        if (!Files.isSymbolicLink(link)) {
            point(link, target);
        } else {
            Path old = Files.readSymbolicLink(link);
            if (!old.equals(target)) {
                // Save the rollback target before switching, so that a crash in between leaves both links valid.
                point(previous(link), old);
                point(link, target);
                return ActionResult.at(task.context().clock().instant(), Map.of("link.previous", old.toString()));
            }
        }
        return ActionResult.at(task.context().clock().instant());
    }

    @Override
    public List<String> preview(Work.Link work) {
        return List.of("link " + work.link(), "to " + work.target());
    }

    /** The link that keeps the former target. */
    static Path previous(Path link) {
        return link.resolveSibling(link.getFileName() + ".previous");
    }

    /** An installer or a bare binary is not unpacked, so its digest is recorded when its directory becomes the installed one. */
    private static void recordExecutable(Path link, Path directory, StepContext context) throws IOException {
        Optional<ArtifactRef> artifact = context.artifact();
        if (artifact.isPresent()
                && Files.isDirectory(directory)
                && new FetchedArtifact(artifact.get(), context).isExecutable()
                && link.equals(Path.of(
                        context.values().text(context.recipe().installation().installed())))) {
            Path marker = directory.resolve(UnpackAction.MARKER);
            DurableFiles.write(marker, artifact.get().sha256() + "\n");
            Files.setPosixFilePermissions(marker, FileModes.permissions(0644));
        }
    }

    private static void point(Path link, Path target) throws IOException, ActionFailure {
        if (Files.isDirectory(link, LinkOption.NOFOLLOW_LINKS)) {
            throw new ActionFailure(StepCode.BAD_PATH, link + " is a directory, not a symbolic link");
        }
        Path fresh = FileTrees.beside(link);
        Files.createSymbolicLink(fresh, target);
        DurableFiles.move(fresh, link);
    }
}

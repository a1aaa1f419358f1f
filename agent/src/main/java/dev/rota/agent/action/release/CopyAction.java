package dev.rota.agent.action.release;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Copies a file or tree next to its target, then replaces the whole target by renaming. */
public final class CopyAction implements Action<Work.Copy> {
    @Override
    public ActionResult perform(Work.Copy work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path from = ReleaseDirectories.existing(Path.of(work.from()), task.context());
        Path to = ReleaseDirectories.existing(Path.of(work.to()), task.context());
        if (work.from().isEmpty()) {
            return ReleaseDirectories.requireKept(to, task.context());
        }
        if (!Files.exists(from)) {
            throw new ActionFailure(StepCode.BAD_PATH, "cannot copy " + from + ": it does not exist");
        }
        Path real = from.toRealPath();
        if (to.toAbsolutePath().normalize().startsWith(real)) {
            throw new ActionFailure(StepCode.BAD_PATH, from + " cannot be copied into itself (" + to + ")");
        }
        Path parent = to.toAbsolutePath().getParent();
        if (parent == null) {
            throw new ActionFailure(StepCode.BAD_PATH, "cannot copy to " + to);
        }
        Files.createDirectories(parent);
        FileTrees.sweep(to);
        DiskSpace space = task.context().space(parent);
        Path fresh = FileTrees.beside(to);
        try {
            FileTrees.copy(real, fresh, space::use);
            FileSystemSync.sync(parent);
            FileTrees.replace(fresh, to);
            DurableFiles.syncParent(to);
        } finally {
            FileTrees.delete(fresh);
        }
        return ActionResult.at(task.context().clock().instant());
    }

    @Override
    public List<String> preview(Work.Copy work) {
        return List.of("copy " + work.from(), "to " + work.to());
    }
}

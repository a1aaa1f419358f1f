package dev.rota.agent.action;

import dev.rota.agent.exec.FileSystems;
import dev.rota.agent.file.Durable;
import dev.rota.agent.file.Space;
import dev.rota.agent.file.Trees;
import dev.rota.contract.StepCode;
import dev.rota.contract.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Copies a file or a tree beside its target and puts it in place by renaming; what was there is replaced as a whole. */
final class CopyAction implements Action<Work.Copy> {
    @Override
    public Done perform(Work.Copy work, Task task) throws ActionFailure, IOException, InterruptedException {
        Path from = ReleaseDirectories.existing(Path.of(work.from()), task.context());
        Path to = ReleaseDirectories.existing(Path.of(work.to()), task.context());
        if (work.from().isEmpty()) {
            return ReleaseDirectories.requireKept(to, task.context());
        }
        if (!Files.exists(from)) {
            throw new ActionFailure(StepCode.BAD_PATH, from + " is not there to be copied");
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
        Trees.sweep(to);
        Space space = task.context().space(parent);
        Path fresh = Trees.beside(to);
        try {
            Trees.copy(real, fresh, space::use);
            FileSystems.sync(parent);
            Trees.replace(fresh, to);
            Durable.syncParent(to);
        } finally {
            Trees.delete(fresh);
        }
        return Done.at(task.context().clock().instant());
    }

    @Override
    public List<String> preview(Work.Copy work) {
        return List.of("copy " + work.from(), "to " + work.to());
    }
}

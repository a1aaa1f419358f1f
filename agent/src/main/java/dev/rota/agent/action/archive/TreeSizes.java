package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.store.TreeSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Measures what a backup has to save. */
public final class TreeSizes {
    private TreeSizes() {}

    /** Measures one of an archive's paths. Another of them may list what is left out. */
    public static TreeSize of(StepContext context, Path tree, List<Path> archivePaths)
            throws IOException, InterruptedException {
        if (!FileTrees.exists(FileTrees.realPath(tree))) {
            return new TreeSize(0, 0, 0, false);
        }
        List<Path> paths = Stream.concat(Stream.of(tree), archivePaths.stream().filter(BackupSource::isSkipList))
                .toList();
        ArchiveJob job = ArchiveJob.of(
                        ArchiveJob.Operation.SURVEY, context.places().precopy(), paths, "", context)
                .with(StoredPaths.among(List.of(tree), archivePaths, context));
        try {
            return ArchiveRunner.run(job, new Progress(context.clock(), sample -> {}))
                    .tree();
        } catch (ActionFailure e) {
            throw new IOException("cannot measure " + tree + ": " + e.message(), e);
        }
    }
}

package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.store.ClonePlaces;
import dev.rota.agent.store.TreeStore;
import dev.rota.contract.action.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides which paths of a backup become stored trees: the large ones that the recipe names for its precopy. */
public final class StoredPaths {
    private StoredPaths() {}

    static List<Path> among(List<Path> paths, List<Path> archivePaths, StepContext context) throws IOException {
        RestoreLayout layout = new RestoreLayout(context);
        List<Path> named = new ArrayList<>();
        for (Work.Archive precopy : precopies(layout)) {
            named.addAll(layout.origins(precopy));
        }
        BackupSource source = new BackupSource(archivePaths);
        List<Path> stored = new ArrayList<>();
        for (Path path : paths) {
            if (named.contains(path) && Files.exists(path) && !source.isSmall(List.of(path))) {
                stored.add(path);
            }
        }
        return stored;
    }

    /** Regardless of their conditions, so that each backup of a recipe can use what the last one has stored. */
    private static List<Work.Archive> precopies(RestoreLayout layout) {
        Optional<Path> precopy = Optional.of(layout.context().places().precopy());
        return layout.context().recipe().phases().values().stream()
                .flatMap(phase -> phase.actions().stream())
                .map(action -> action.work())
                .filter(Work.Archive.class::isInstance)
                .map(Work.Archive.class::cast)
                .filter(archive -> layout.path(archive.to()).equals(precopy))
                .toList();
    }

    /** An operator who has chosen a disk for the backups expects them there. */
    static ClonePlaces.Reach reach(StepContext context) {
        if (context.places().backupsArePlaced()) {
            return ClonePlaces.Reach.NOWHERE_ELSE;
        }
        return context.isComposeService() ? ClonePlaces.Reach.OUTSIDE_THE_TREE : ClonePlaces.Reach.SAME_FILE_SYSTEM;
    }

    /** Deletes a backup that has failed or will be repeated. Its stored trees become the precopy again, to keep the next attempt short. */
    public static void discard(Path backup, DataLayout places) throws IOException {
        TreeStore store = new TreeStore(places.backups(), places.precopy(), ClonePlaces.Reach.NOWHERE_ELSE);
        for (Path entry : FileTrees.entriesIfAny(backup)) {
            store.takeBack(entry);
        }
        FileTrees.delete(backup);
    }
}

package dev.rota.agent.action.configuration;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileModes;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Returns the files to a copy. Whatever it replaces is first kept among the {@link RejectedFiles}, so it can be repeated after a crash. */
final class Restoration {
    private final StepContext context;
    private final SnapshotStore store;
    private final RejectedFiles rejected;
    private final Consumer<String> kept;

    /** {@code label} names the directory of the replaced files, whose paths go to {@code kept}. */
    Restoration(StepContext context, SnapshotStore store, String label, Consumer<String> kept) {
        this.context = context;
        this.store = store;
        this.rejected = new RejectedFiles(store.rejected().resolve(label));
        this.kept = kept;
    }

    /** Restores all but the {@code spared} files, and returns whether any differed. */
    boolean restore(Snapshot copy, Set<String> spared, Deadline deadline) throws IOException, InterruptedException {
        boolean changed = false;
        for (Map.Entry<String, FileCopy> file : copy.files().entrySet()) {
            if (file.getValue().content().isPresent()
                    && !copy.unproven().contains(file.getKey())
                    && !spared.contains(file.getKey())) {
                changed |= restore(Path.of(file.getKey()), file.getValue());
            }
        }
        // A new file is set aside only if the restored ones still include it. An older one may belong to another
        // program.
        for (Map.Entry<String, String> change : new CurrentFiles(context, store, deadline)
                .changesSince(Optional.of(copy))
                .entrySet()) {
            Path path = Path.of(change.getKey());
            boolean added = change.getValue().equals(Snapshot.ADDED) && !spared.contains(change.getKey());
            if (added && (RejectedFiles.isLeftBeside(path) || isNewerThan(copy, path))) {
                moveAside(path);
                changed = true;
            }
        }
        return changed;
    }

    private static boolean isNewerThan(Snapshot copy, Path path) throws IOException {
        return copy.unproven().isEmpty() && FileCopy.time(path, "unix:ctime").isAfter(copy.taken());
    }

    private boolean restore(Path path, FileCopy good) throws IOException {
        Predicate<String> maintained = CurrentFiles.maintained(context);
        FileCopy now = FileCopy.read(path);
        if (now.digest(maintained).equals(good.digest(maintained))) {
            return false;
        }
        if (!now.link().equals(good.link())) {
            if (Files.exists(path, NOFOLLOW_LINKS)) {
                moveAside(path);
            }
            if (!good.link().isEmpty()) {
                Files.createSymbolicLink(path, Path.of(good.link()));
                DurableFiles.syncParent(path);
            }
            now = FileCopy.read(path);
        }
        if (now.digest(maintained).equals(good.digest(maintained))) {
            return true;
        }
        Path real = Path.of(good.real());
        Path directory = Objects.requireNonNull(real.getParent());
        DurableFiles.directories(directory, FileModes.permissions(0755));
        // As root, the agent must not write through a link that someone else has redirected.
        if (!directory.toRealPath().equals(directory)
                || (now.exists() ? !now.real().equals(good.real()) : Files.exists(real, NOFOLLOW_LINKS))) {
            throw new IOException(path + " no longer leads to " + real + "; point the link in that path back");
        }
        if (now.exists() && (now.content().isEmpty() || !Files.isWritable(real))) {
            moveAside(real);
        } else if (now.exists()) {
            kept.accept(rejected.copy(real, now).toString());
        }
        good.withStateOf(now, maintained).write(real, StandardOpenOption.CREATE);
        return true;
    }

    private void moveAside(Path path) throws IOException {
        kept.accept(rejected.move(path).toString());
    }
}

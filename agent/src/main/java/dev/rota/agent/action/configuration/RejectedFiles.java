package dev.rota.agent.action.configuration;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * Keeps the files that one restore replaces, each under its full path and with its owner and mode. They are in the agent's data
 * directory, because a product's wildcard can match any name beside the original. They may be secret keys, so only the agent's user can
 * enter the directories. The methods return where a file is kept.
 */
final class RejectedFiles {
    /** Marks a rejected file that is beside its original, where Rota 1.2.0 and earlier left all of them. */
    private static final String BESIDE = ".rota-rejected-";

    private final Path directory;

    RejectedFiles(Path directory) {
        this.directory = directory;
    }

    static boolean isLeftBeside(Path file) {
        return file.getFileName().toString().contains(BESIDE);
    }

    /** Keeps the {@code content} of a file that is about to be overwritten. */
    Path copy(Path file, FileCopy content) throws IOException {
        Path kept = placeFor(file);
        content.write(kept, StandardOpenOption.CREATE_NEW);
        return kept;
    }

    /** Takes a file or a link away. The original is deleted only once its copy is on the disk. */
    Path move(Path file) throws IOException {
        Path kept = placeFor(file);
        if (Files.isSymbolicLink(file)) {
            // A relative link would lead nowhere from its new place.
            Files.createSymbolicLink(kept, file.resolveSibling(Files.readSymbolicLink(file)));
        } else if (renamed(file, kept)) {
            return kept;
        } else if (Files.isRegularFile(file) && Files.isReadable(file)) {
            Files.copy(file, kept, StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
            DurableFiles.sync(kept);
        } else {
            return leaveBeside(file);
        }
        DurableFiles.syncParent(kept);
        Files.delete(file);
        DurableFiles.syncParent(file);
        return kept;
    }

    /** Returns false if the paths are on different file systems. */
    private static boolean renamed(Path from, Path to) throws IOException {
        try {
            DurableFiles.move(from, to);
        } catch (AtomicMoveNotSupportedException otherFileSystem) {
            return false;
        }
        DurableFiles.syncParent(from);
        return true;
    }

    /** For what the agent cannot copy. If a wildcard matches the new name too, the restore returns here and fails. */
    private Path leaveBeside(Path file) throws IOException {
        if (isLeftBeside(file)) {
            throw new IOException("the configuration includes the rejected file " + file
                    + ", which the agent cannot copy to " + directory + "; move it elsewhere manually");
        }
        Path kept = unused(Path.of(file + BESIDE + directory.getFileName()));
        DurableFiles.move(file, kept);
        return kept;
    }

    private Path placeFor(Path file) throws IOException {
        Path place = Path.of(directory.toString(), file.toString());
        DurableFiles.directories(Objects.requireNonNull(place.getParent()));
        return unused(place);
    }

    private static Path unused(Path wanted) {
        Path name = wanted;
        for (int n = 2; Files.exists(name, NOFOLLOW_LINKS); n++) {
            name = Path.of(wanted + "." + n);
        }
        return name;
    }
}

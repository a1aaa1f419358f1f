package dev.rota.agent.store;

import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.FileTrees;
import dev.rota.archive.RawPath;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A product's files, which may change while they are read.
 *
 * @param origin a real path
 * @param omitted the paths that are left out, with what is below them
 */
public record LiveTree(Path origin, Predicate<Path> omitted) {
    /** Receives a file with its name in the index, and returns whether to continue. */
    @FunctionalInterface
    interface Visitor {
        boolean visit(Path file, String name, FileStatus found) throws IOException;
    }

    /** Visits the entries in the order of an index. Sockets, pipes and devices hold no data and are left out. */
    void walk(Visitor visitor) throws IOException {
        var unused = walk(origin, StoredEntry.TOP, visitor);
    }

    private boolean walk(Path file, String name, Visitor visitor) throws IOException {
        Optional<FileStatus> found = FileStatus.of(file).filter(status -> status.type() != FileStatus.Type.OTHER);
        if (found.isEmpty()) {
            return true;
        }
        if (!visitor.visit(file, name, found.get())) {
            return false;
        }
        for (Path entry : found.get().isDirectory() ? entries(file) : List.<Path>of()) {
            if (!walk(entry, name + "/" + lastName(entry), visitor)) {
                return false;
            }
        }
        return true;
    }

    /** In the order of their bytes. A directory that is gone has none. */
    List<Path> entries(Path directory) throws IOException {
        try {
            return FileTrees.entries(directory).stream()
                    .filter(omitted.negate())
                    .toList();
        } catch (FileSystemException e) {
            if (e instanceof NotDirectoryException || FileTrees.isGone(directory, e)) {
                return List.of();
            }
            throw e;
        }
    }

    static String lastName(Path path) {
        return RawPath.of(path.getFileName()).bytes();
    }
}

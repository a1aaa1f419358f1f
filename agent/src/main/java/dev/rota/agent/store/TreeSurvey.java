package dev.rota.agent.store;

import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.PinnedFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Adds up the files of a tree, and those of them that an index lacks. */
final class TreeSurvey implements LiveTree.Visitor {
    /** The hard links of smaller files are not tracked, which bounds the memory. */
    private static final long LARGE_BYTES = 1 << 20;

    private final IndexReader index;
    private final Set<String> counted = new HashSet<>();
    private long files;
    private long bytes;
    private long unsaved;
    private long unread;

    TreeSurvey(IndexReader index) {
        this.index = index;
    }

    @Override
    public boolean visit(Path file, String name, FileStatus found) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the measurement was interrupted");
        }
        Optional<StoredEntry> stored = index.seek(name, deleted -> {});
        files += found.isFile() ? 1 : 0;
        boolean isCounted = found.links() > 1 && found.size() >= LARGE_BYTES && !counted.add(Stamps.of(found));
        if (found.isFile() && !isCounted) {
            long data = PinnedFile.dataBytes(file, found.size());
            bytes += data;
            unsaved += stored.filter(entry -> entry.resembles(found)).isPresent() ? 0 : data;
            unread += stored.filter(entry -> entry.isUnchanged(found)).isPresent() ? 0 : found.size();
        }
        return true;
    }

    TreeStore.Survey result(boolean cloned) {
        return new TreeStore.Survey(new TreeSize(files, bytes, unsaved, cloned), unread);
    }
}

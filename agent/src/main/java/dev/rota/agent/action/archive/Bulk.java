package dev.rota.agent.action.archive;

import dev.rota.agent.store.StoredTree;
import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A part of a backup that is beside its archive. The archive has an entry whose name holds the part's digest.
 *
 * <p>A directory is a {@link StoredTree}, and the entry holds the name of that tree. A file is a tar from Rota 1.2.0 or 1.3.0, and the entry
 * lists its files that belong to the backup: in their order there, each name ended by a zero byte. Those releases refuse a directory.
 */
public record Bulk(String sha256) {
    private static final String LIST = "rota+bulk-";
    private static final String SUFFIX = ".bulk-";
    private static final String DIGEST = "[0-9a-f]{64}";

    /** The bulk that an entry with this name lists, if it is such a list. */
    static Optional<Bulk> listedBy(RawPath name) {
        return after(LIST, name.bytes());
    }

    /** The bulks beside an archive. */
    static List<Bulk> of(Path archive) throws IOException {
        try (Stream<Path> files = Files.list(archive.toAbsolutePath().resolveSibling(""))) {
            return files.sorted()
                    .flatMap(file -> after(archive.getFileName() + SUFFIX, String.valueOf(file.getFileName())).stream())
                    .toList();
        }
    }

    private static Optional<Bulk> after(String prefix, String name) {
        return name.startsWith(prefix) && name.substring(prefix.length()).matches(DIGEST)
                ? Optional.of(new Bulk(name.substring(prefix.length())))
                : Optional.empty();
    }

    /** The size of an archive together with its bulks. A stored tree counts with the size of its files. */
    public static long sizeWith(Path archive) throws IOException {
        long bytes = Files.size(archive);
        for (Bulk bulk : of(archive)) {
            Path part = bulk.beside(archive);
            bytes += Files.isRegularFile(part)
                    ? Files.size(part)
                    : StoredTree.describedIn(part).map(StoredTree::bytes).orElse(0L);
        }
        return bytes;
    }

    /** Where a link beside the archive leads, if nothing is there. */
    public static Optional<Path> missingClones(Path archive) throws IOException {
        for (Bulk bulk : of(archive)) {
            Path part = bulk.beside(archive);
            if (Files.isSymbolicLink(part) && Files.notExists(part)) {
                return Optional.of(Files.readSymbolicLink(part));
            }
        }
        return Optional.empty();
    }

    RawPath listName() {
        return new RawPath(LIST + sha256);
    }

    Path beside(Path archive) {
        return archive.resolveSibling(archive.getFileName() + SUFFIX + sha256);
    }

    /** Passes on the listed files of a bulk. */
    static final class Selection implements EntrySink {
        private final InputStream list;
        private final EntrySink sink;
        private String wanted;

        Selection(InputStream list, EntrySink sink) throws IOException {
            this.list = new BufferedInputStream(list);
            this.sink = sink;
            this.wanted = next();
        }

        @Override
        public void accept(ArchiveEntry entry, InputStream content) throws IOException {
            if (entry.kind() == ArchiveEntry.Kind.FILE && entry.name().bytes().equals(wanted)) {
                sink.accept(entry, content);
                wanted = next();
            }
        }

        void finish() throws BadArchiveException {
            if (!wanted.isEmpty()) {
                throw new BadArchiveException("its bulk lacks " + new RawPath(wanted));
            }
        }

        private String next() throws IOException {
            StringBuilder name = new StringBuilder();
            for (int c = list.read(); c > 0; c = list.read()) {
                name.append((char) c);
            }
            return name.toString();
        }
    }
}

package dev.rota.agent.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.RawPath;
import dev.rota.file.Digests;
import dev.rota.internal.ProcessTable;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads an index in step with a walk of the tree, so that neither is held in memory. */
final class IndexReader implements Closeable {
    private static final String FORMAT = "rota-index-1";

    /** After a power failure, a file may have new content and its old times. */
    static final String BOOT = ProcessTable.bootId();

    private final BufferedReader lines;
    private final boolean sameBoot;
    private final Path origin;
    private @Nullable StoredEntry next;
    private @Nullable String line;

    private IndexReader(Reader text) throws IOException {
        this.lines = new BufferedReader(text, Digests.BUFFER);
        String[] header = Objects.requireNonNullElse(lines.readLine(), "").split(" ", -1);
        if (header.length != 3 || !header[0].equals(FORMAT)) {
            lines.close();
            throw new BadArchiveException("its index has a format that this release does not know");
        }
        this.sameBoot = header[1].equals(BOOT);
        this.origin = new RawPath(StoredEntry.unescape(header[2])).toPath();
    }

    static IndexReader of(Path index) throws IOException {
        return new IndexReader(new InputStreamReader(Files.newInputStream(index), ISO_8859_1));
    }

    /** An index without entries. */
    static IndexReader empty(Path origin) throws IOException {
        return new IndexReader(new StringReader(header(origin)));
    }

    static String header(Path origin) {
        return FORMAT + " " + BOOT + " " + StoredEntry.escape(RawPath.of(origin).bytes()) + "\n";
    }

    /** The real path of the tree that was stored. */
    Path origin() {
        return origin;
    }

    /** The next entry, without consuming it. */
    Optional<StoredEntry> peek() throws IOException {
        if (next == null) {
            line = lines.readLine();
            next = line == null ? null : StoredEntry.parse(line, sameBoot);
        }
        return Optional.ofNullable(next);
    }

    Optional<StoredEntry> next() throws IOException {
        Optional<StoredEntry> entry = peek();
        next = null;
        return entry;
    }

    /** The line of the entry that was returned last. Copying it is much faster than formatting the entry again. */
    String line() {
        return Objects.requireNonNull(line) + "\n";
    }

    /** Skips to the next entry of that kind, without parsing the others. It must not follow {@link #peek}. */
    Optional<StoredEntry> nextHardLink() throws IOException {
        do {
            line = lines.readLine();
        } while (line != null && !line.startsWith(ArchiveEntry.Kind.HARD_LINK.name()));
        return Optional.ofNullable(line).map(found -> StoredEntry.parse(found, sameBoot));
    }

    /** The next entry, if it is below that directory. */
    Optional<StoredEntry> nextBelow(String directory) throws IOException {
        return peek().filter(entry -> entry.name().startsWith(directory + "/")).isPresent() ? next() : Optional.empty();
    }

    /** Advances to a name, and returns its entry. Those that precede it are passed on. */
    Optional<StoredEntry> seek(String name, Consumer<StoredEntry> passed) throws IOException {
        for (Optional<StoredEntry> entry = peek(); entry.isPresent(); entry = peek()) {
            if (entry.get().name().equals(name)) {
                return next();
            }
            if (StoredEntry.compareNames(entry.get().name(), name) > 0) {
                break;
            }
            next().ifPresent(passed);
        }
        return Optional.empty();
    }

    /** Passes on all remaining entries. */
    void drain(Consumer<StoredEntry> passed) throws IOException {
        while (peek().isPresent()) {
            next().ifPresent(passed);
        }
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}

package dev.rota.agent.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileShrunkException;
import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.Holes;
import dev.rota.agent.file.PinnedFile;
import dev.rota.archive.ArchiveEntry.Kind;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.archive.RawPath;
import dev.rota.contract.text.Digest;
import dev.rota.file.Digests;
import dev.rota.file.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Walks a tree once and writes its index. It reads only the files that differ from their entries in an earlier index. */
final class TreeWriter {
    /** Bounds the memory for files whose other names are outside the tree. Further hard links become separate files. */
    private static final int MAX_OPEN_LINKS = 250_000;

    private final Path directory;
    private final Pass pass;
    private final ContentWriter contents;
    private final Stamps stamps;
    private final MessageDigest digest = Digest.start();
    private final Map<String, FirstName> linked = new HashMap<>();

    /** The contents that entries of the earlier index have lost, by their first 64 bits. Other entries may still have them. */
    private final Map<Long, String> outdated = new HashMap<>();

    private final LongStream.Builder used = LongStream.builder();
    private long files;
    private long bytes;

    private record FirstName(StoredEntry entry, int linksLeft) {}

    private TreeWriter(Path directory, Optional<StoredTree> earlier, boolean clones, Pass pass) throws IOException {
        this.directory = directory;
        this.pass = pass;
        this.contents = new ContentWriter(directory, earlier.map(StoredTree::objects), clones, pass);
        this.stamps = new Stamps(Instant.now().minus(pass.settling()), pass.finished());
    }

    /**
     * Stores a tree durably. An interruption leaves the earlier tree usable.
     *
     * @param directory empty, or that of the earlier tree
     */
    static StoredTree write(LiveTree tree, Path directory, Optional<StoredTree> earlier, boolean clones, Pass pass)
            throws IOException, InterruptedException {
        return new TreeWriter(directory, earlier, clones, pass).write(tree, earlier);
    }

    private StoredTree write(LiveTree tree, Optional<StoredTree> earlier) throws IOException, InterruptedException {
        Path index = directory.resolve(StoredTree.INDEX + ".new");
        try (IndexReader before = earlier.isPresent() ? earlier.get().index() : IndexReader.empty(tree.origin());
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(index), Digests.BUFFER)) {
            writeLine(out, IndexReader.header(tree.origin()));
            tree.walk((file, name, found) -> {
                add(out, file, name, found, before);
                return true;
            });
            before.drain(this::outdate);
        }
        StoredTree stored = new StoredTree(directory, Digest.hex(digest), files, bytes);
        FileSystemSync.sync(directory);
        DurableFiles.move(index, directory.resolve(StoredTree.INDEX));
        if (!stored.hasItsIndex()) {
            throw new BadArchiveException("its index differs from what was written");
        }
        used.build().forEach(outdated::remove);
        for (String content : outdated.values()) {
            stored.objects().delete(content);
        }
        stored.writeSummary();
        return stored;
    }

    private void add(OutputStream out, Path file, String name, FileStatus found, IndexReader earlier)
            throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the backup was interrupted");
        }
        EntryRules.requireLength(new RawPath(name));
        Optional<StoredEntry> before = earlier.seek(name, this::outdate);
        Optional<StoredEntry> entry = entry(file, name, found, before);
        String content = entry.map(StoredEntry::content).orElse("");
        before.filter(old -> !old.content().equals(content)).ifPresent(this::outdate);
        if (entry.isPresent()) {
            // After a reboot, the line has a stamp that its entry lacks.
            boolean isSameLine = entry.equals(before) && !entry.get().stamp().isEmpty();
            writeLine(out, isSameLine ? earlier.line() : entry.get().line());
            files += entry.get().isFile() ? 1 : 0;
        }
        if (!content.isEmpty()) {
            used.add(prefix(content));
        }
    }

    /** Empty if the file is gone. A directory is always recorded, because the walk continues with its entries. */
    private Optional<StoredEntry> entry(Path file, String name, FileStatus found, Optional<StoredEntry> before)
            throws IOException {
        try {
            return found.isFile() ? file(file, name, found, before) : Optional.of(other(file, name, found, before));
        } catch (FileShrunkException e) {
            if (pass.purpose() == Pass.Purpose.BACKUP) {
                throw e;
            }
            return Optional.empty();
        } catch (AccessDeniedException e) {
            // The exception may name the file by its descriptor.
            throw (IOException) new AccessDeniedException(RawPath.of(file).toString()).initCause(e);
        } catch (FileSystemException e) {
            if (!FileTrees.isGone(file, e)) {
                throw e;
            }
            return Optional.of(StoredEntry.of(name, found, "", "", "", Map.of()))
                    .filter(gone -> found.isDirectory());
        }
    }

    private StoredEntry other(Path file, String name, FileStatus found, Optional<StoredEntry> before)
            throws IOException {
        if (before.isPresent() && before.get().isUnchanged(found)) {
            return before.get();
        }
        // Only a directory's stamp saves a call, and it is safe to ask for the file system of a directory.
        String stamp = found.isDirectory() ? stamps.record(file, found) : "";
        String target = found.isDirectory()
                ? ""
                : RawPath.of(Files.readSymbolicLink(file)).bytes();
        return StoredEntry.of(
                name, found, "", target, stamp, ExtendedAttributes.of(file).values());
    }

    private Optional<StoredEntry> file(Path file, String name, FileStatus found, Optional<StoredEntry> before)
            throws IOException {
        FirstName first = found.links() > 1 ? linked.remove(Stamps.of(found)) : null;
        if (first != null) {
            rememberLinks(found, first);
            return Optional.of(first.entry().linkedAs(name));
        }
        Optional<StoredEntry> entry;
        if (before.isPresent()
                && before.get().isUnchanged(found)
                && contents.share(before.get().content())) {
            StoredEntry same = before.get();
            entry = same.kind() == Kind.FILE
                    ? before
                    : Optional.of(StoredEntry.of(name, found, same.content(), "", same.stamp(), same.attributes()));
        } else {
            entry = read(file, name, before);
        }
        if (entry.isPresent()) {
            rememberLinks(found, new FirstName(entry.get(), found.links()));
            bytes +=
                    Holes.dataBytes(entry.get().attributes()).orElse(entry.get().size());
        }
        return entry;
    }

    private void rememberLinks(FileStatus found, FirstName first) {
        if (first.linksLeft() > 1 && linked.size() < MAX_OPEN_LINKS) {
            linked.put(Stamps.of(found), new FirstName(first.entry(), first.linksLeft() - 1));
        }
    }

    /** The stamp and the content come from the same file, even if another has taken its name since the walk found it. */
    private Optional<StoredEntry> read(Path file, String name, Optional<StoredEntry> before) throws IOException {
        try (PinnedFile pinned = PinnedFile.of(file)) {
            FileStatus found = pinned.status();
            if (!found.isFile()) {
                return Optional.empty();
            }
            String stamp = stamps.record(file, found);
            ExtendedAttributes attributes = Holes.mark(ExtendedAttributes.of(pinned), file, found.size());
            Optional<String> known = before.filter(old -> old.resembles(found)).map(StoredEntry::content);
            boolean isShared = known.isPresent()
                    && contents.digest(pinned, file, found.size()).equals(known.get())
                    && contents.share(known.get());
            String content = isShared ? known.get() : contents.store(pinned, file, found.size());
            return Optional.of(StoredEntry.of(name, found, content, "", stamp, attributes.values()));
        }
    }

    private void outdate(StoredEntry entry) {
        if (!entry.content().isEmpty()) {
            outdated.put(prefix(entry.content()), entry.content());
        }
    }

    private static long prefix(String sha256) {
        return Long.parseUnsignedLong(sha256, 0, 16, 16);
    }

    private void writeLine(OutputStream out, String line) throws IOException {
        byte[] encoded = line.getBytes(ISO_8859_1);
        digest.update(encoded);
        out.write(encoded);
    }
}

package dev.rota.agent.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.Holes;
import dev.rota.agent.file.PinnedFile;
import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.ArchiveEntry.Kind;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import dev.rota.file.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Passes on the entries of a stored tree: all, or only those that differ from the live tree. In the second case, each directory that
 * exists on both sides and leads to a difference gets a file {@link TreeMerge#LIST}, which names the live entries to set aside.
 */
public final class TreeReader {
    /** It belongs to the file system, and a restore never replaces it. */
    private static final String LOST_AND_FOUND = "lost+found";

    private final StoredTree tree;
    private final String top;
    private final EntrySink sink;
    private final Predicate<RawPath> wanted;
    private final LongConsumer progress;
    private final HardLinks links;

    /** The compared directories that have shown no difference so far, the outermost first. */
    private final Deque<StoredEntry> withheld = new ArrayDeque<>();

    private TreeReader(
            StoredTree tree,
            RawPath top,
            EntrySink sink,
            Predicate<RawPath> wanted,
            LongConsumer progress,
            HardLinks links) {
        this.tree = tree;
        this.top = top.bytes();
        this.sink = EntryRules.ofBackup(sink)::accept;
        this.wanted = wanted;
        this.progress = progress;
        this.links = links;
    }

    /**
     * Passes the entries on to a sink.
     *
     * @param top the name of the tree in the backup
     * @param live the tree that the result will replace; it is compared only if it is the directory that was stored
     * @param wanted false for the entries to leave out, by their names in the backup
     * @param progress receives the sizes of the files that are done
     */
    public static void read(
            StoredTree tree,
            RawPath top,
            Optional<LiveTree> live,
            Predicate<RawPath> wanted,
            EntrySink sink,
            LongConsumer progress)
            throws IOException {
        try (IndexReader index = tree.index()) {
            StoredEntry first = index.next().orElseThrow(() -> new BadArchiveException("its index is empty"));
            Optional<LiveTree> same = live.filter(other -> other.origin().equals(index.origin()));
            TreeReader reader =
                    new TreeReader(tree, top, sink, wanted, progress, new HardLinks(tree, same.map(LiveTree::origin)));
            if (same.isPresent() && wanted.test(top)) {
                var unused = reader.compare(index, first, same.get(), index.origin());
            } else {
                reader.passWhole(index, first);
            }
        }
    }

    /** Fails unless the tree has an object for each file. Returns the number of files. */
    public static long requireObjects(StoredTree tree) throws IOException {
        long files = 0;
        try (IndexReader index = tree.index()) {
            for (Optional<StoredEntry> entry = index.next(); entry.isPresent(); entry = index.next()) {
                String content = entry.get().content();
                if (!content.isEmpty() && tree.objects().find(content).isEmpty()) {
                    throw new BadArchiveException(tree.directory() + " lacks the content of "
                            + new RawPath(entry.get().name()));
                }
                files += entry.get().isFile() ? 1 : 0;
            }
        }
        return files;
    }

    /** Returns whether the live entry must be set aside. */
    private boolean compare(IndexReader index, StoredEntry entry, LiveTree live, Path file) throws IOException {
        Optional<FileStatus> found = status(file);
        Optional<List<Path>> entries = found.filter(FileStatus::isDirectory).flatMap(status -> entries(live, file));
        if (entry.kind() == Kind.DIRECTORY && entries.isPresent()) {
            compareDirectory(index, entry, live, hasSameAttributes(entry, file, found.get()), entries.get());
            return false;
        }
        boolean isTop = entry.name().equals(StoredEntry.TOP);
        if (!isTop && found.isPresent() && isSame(entry, file, found.get())) {
            progress.accept(entry.size());
            return false;
        }
        passWhole(index, entry);
        return true;
    }

    private void compareDirectory(
            IndexReader index, StoredEntry directory, LiveTree live, boolean isSame, List<Path> entries)
            throws IOException {
        withheld.addLast(directory);
        Map<String, Path> present = new HashMap<>();
        entries.forEach(entry -> present.put(directory.name() + "/" + LiveTree.lastName(entry), entry));
        List<String> replaced = new ArrayList<>();
        for (Optional<StoredEntry> next = index.nextBelow(directory.name());
                next.isPresent();
                next = index.nextBelow(directory.name())) {
            StoredEntry entry = next.get();
            Path file = present.remove(entry.name());
            if (!isCompared(entry.name())) {
                skipBelow(index, entry);
            } else if (file == null) {
                passWhole(index, entry);
            } else if (compare(index, entry, live, file)) {
                replaced.add(entry.name());
            }
        }
        present.keySet().stream().filter(this::isCompared).sorted().forEach(replaced::add);
        boolean hasDifference = !isSame || !replaced.isEmpty() || withheld.isEmpty();
        if (hasDifference || directory.name().equals(StoredEntry.TOP)) {
            passList(directory, replaced);
        } else {
            withheld.removeLast();
        }
    }

    private boolean isCompared(String name) {
        return wanted.test(nameOf(name)) && !name.endsWith("/" + LOST_AND_FOUND);
    }

    private static void skipBelow(IndexReader index, StoredEntry entry) throws IOException {
        Optional<StoredEntry> below;
        do {
            below = index.nextBelow(entry.name());
        } while (below.isPresent());
    }

    private boolean isSame(StoredEntry entry, Path file, FileStatus found) throws IOException {
        if (links.areSeparated(entry)) {
            return false;
        }
        if (entry.kind() != Kind.DIRECTORY && entry.isUnchanged(found)) {
            return true;
        }
        try {
            return switch (entry.kind()) {
                case DIRECTORY -> false;
                case SYMBOLIC_LINK ->
                    found.type() == FileStatus.Type.SYMBOLIC_LINK
                            && RawPath.of(Files.readSymbolicLink(file)).bytes().equals(entry.target())
                            && hasSameAttributes(entry, file, found);
                case FILE, HARD_LINK ->
                    entry.resembles(found)
                            && hasSameAttributes(entry, file, found)
                            && hasSameContent(entry, file)
                            && links.claim(entry, found);
            };
        } catch (FileSystemException goneOrDamaged) {
            return false;
        }
    }

    private static boolean hasSameAttributes(StoredEntry entry, Path file, FileStatus found) throws IOException {
        boolean hasSameTime =
                entry.kind() == Kind.SYMBOLIC_LINK || entry.modified().equals(found.modified());
        boolean hasSameRights =
                entry.mode() == found.mode() && entry.uid() == found.uid() && entry.gid() == found.gid();
        try {
            return entry.isUnchanged(found)
                    || (hasSameTime
                            && hasSameRights
                            && Holes.unmarked(entry.attributes())
                                    .equals(Holes.unmarked(
                                            ExtendedAttributes.of(file).values())));
        } catch (FileSystemException goneOrDamaged) {
            return false;
        }
    }

    private static boolean hasSameContent(StoredEntry entry, Path file) throws IOException {
        try (PinnedFile pinned = PinnedFile.of(file)) {
            return entry.resembles(pinned.status())
                    && (entry.size() == 0 || Digests.of(pinned.path()).equals(entry.content()));
        } catch (IOException unreadable) {
            // The restore is what repairs it.
            return false;
        }
    }

    private static Optional<FileStatus> status(Path file) {
        try {
            return FileStatus.of(file);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private static Optional<List<Path>> entries(LiveTree live, Path directory) {
        try {
            return Optional.of(live.entries(directory));
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private void passWhole(IndexReader index, StoredEntry first) throws IOException {
        for (Optional<StoredEntry> entry = Optional.of(first);
                entry.isPresent();
                entry = index.nextBelow(first.name())) {
            if (wanted.test(nameOf(entry.get().name()))) {
                passWithheld();
                pass(entry.get());
            }
        }
    }

    private void passWithheld() throws IOException {
        while (!withheld.isEmpty()) {
            pass(withheld.removeFirst());
        }
    }

    private void pass(StoredEntry entry) throws IOException {
        Optional<RawPath> linked = links.restore(entry).map(this::nameOf);
        Kind own = entry.isFile() ? Kind.FILE : entry.kind();
        Kind kind = linked.isPresent() ? Kind.HARD_LINK : own;
        RawPath target = linked.orElse(new RawPath(kind == Kind.SYMBOLIC_LINK ? entry.target() : ""));
        boolean hasContent = kind == Kind.FILE && !entry.content().isEmpty();
        try (InputStream content = hasContent ? tree.objects().open(entry.content()) : InputStream.nullInputStream()) {
            sink.accept(archived(entry, kind, entry.name(), target, entry.mode(), entry.attributes()), content);
            // Only the end of the content proves its digest.
            var unused = content.transferTo(OutputStream.nullOutputStream());
        }
        progress.accept(entry.size());
    }

    private void passList(StoredEntry directory, List<String> replaced) throws IOException {
        passWithheld();
        StringBuilder list = new StringBuilder();
        replaced.forEach(name ->
                list.append(name, directory.name().length() + 1, name.length()).append('\0'));
        sink.accept(
                archived(
                        directory, Kind.FILE, directory.name() + "/" + TreeMerge.LIST, new RawPath(""), 0644, Map.of()),
                new ByteArrayInputStream(list.toString().getBytes(ISO_8859_1)));
    }

    private ArchiveEntry archived(
            StoredEntry entry, Kind kind, String name, RawPath target, int mode, Map<String, String> attributes) {
        return new ArchiveEntry(
                kind,
                nameOf(name),
                target,
                mode,
                FileTime.from(entry.modified()),
                Optional.of(new ArchiveEntry.Owner(entry.uid(), entry.gid())),
                false,
                attributes);
    }

    private RawPath nameOf(String name) {
        return new RawPath(top + name.substring(StoredEntry.TOP.length()));
    }
}

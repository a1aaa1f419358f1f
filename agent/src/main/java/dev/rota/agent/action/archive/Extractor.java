package dev.rota.agent.action.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.Holes;
import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import dev.rota.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.io.IOUtils;

/**
 * Writes entries that have passed {@link EntryRules} into a private directory. It is empty but for links to empty directories, each of which
 * receives the top-level directory of its name.
 */
final class Extractor implements EntrySink {
    private static final int MAX_NOTES = 10;

    private final Path root;
    private final Destination ordinary;
    private final Map<Path, Destination> redirected = new HashMap<>();
    private final Set<Path> unused = new HashSet<>();
    private final boolean backup;
    private final boolean privileged = RunAs.agentIsRoot();
    private final byte[] buffer = new byte[Digests.BUFFER];

    /**
     * The ancestors of the current entry. A directory's modification time is set on leaving it, because writing into it changes that time.
     */
    private final Deque<Directory> open = new ArrayDeque<>();

    /** Directories that their owner may not write to get their mode last, the innermost first. */
    private final Deque<Directory> restricted = new ArrayDeque<>();

    /** The first entry that has refused each attribute. */
    private final Map<String, RawPath> refusals = new TreeMap<>();

    private long files;

    private record Destination(Path directory, DiskSpace space) {}

    private record Directory(Path path, int mode, FileTime modified) {}

    /** A backup keeps owners, exact modes and extended attributes. A release keeps the nine permission bits, and its owner may always write. */
    Extractor(Path root, long diskFloorBytes, boolean backup) throws IOException {
        this.root = root;
        this.ordinary = new Destination(root, new DiskSpace(root, diskFloorBytes));
        this.backup = backup;
        try (DirectoryStream<Path> links = Files.newDirectoryStream(root, Files::isSymbolicLink)) {
            for (Path link : links) {
                Path directory = link.toRealPath();
                unused.add(link.getFileName());
                redirected.put(
                        link.getFileName(), new Destination(directory, new DiskSpace(directory, diskFloorBytes)));
            }
        }
    }

    private Path resolve(RawPath name) {
        Path path = name.toPath();
        Destination other = redirected.get(path.getName(0));
        return other == null
                ? root.resolve(path)
                : other.directory().resolve(path.getName(0).relativize(path));
    }

    @Override
    public void impliedDirectory(RawPath name) throws IOException {
        if (redirected.containsKey(name.toPath())) {
            unused.remove(name.toPath());
        } else {
            Files.createDirectory(resolve(name));
        }
    }

    @Override
    public void accept(ArchiveEntry entry, InputStream content) throws IOException {
        Path name = entry.name().toPath();
        if (unused.remove(name) && entry.kind() != ArchiveEntry.Kind.DIRECTORY) {
            dropLink(name);
        }
        Path path = resolve(entry.name());
        if (backup && path.equals(root)) {
            return; // The staging directory stays private.
        }
        leaveDirectoriesFor(path);
        switch (entry.kind()) {
            case DIRECTORY -> directory(path, entry);
            case FILE -> {
                if (backup && (open.isEmpty() || !open.element().path().equals(path.getParent()))) {
                    lateFile(path, entry, content);
                } else {
                    file(path, entry, content);
                }
            }
            case HARD_LINK -> hardLink(path, entry);
            case SYMBOLIC_LINK -> {
                restoreOwner(Files.createSymbolicLink(path, entry.target().toPath()), entry);
                restoreAttributes(path, entry, entry.mode());
            }
        }
    }

    /** Completes the directories after the last entry, and returns the number of files written. */
    long finish() throws IOException {
        leaveDirectoriesFor(root);
        // An empty directory must not pass for the backup of one that the archive lacks.
        for (Path name : unused) {
            dropLink(name);
        }
        for (Directory directory : restricted) {
            FileModes.set(directory.path(), directory.mode());
        }
        return files;
    }

    /** Says which attributes could not be set. */
    List<String> notes() {
        return refusals.entrySet().stream()
                .limit(MAX_NOTES)
                .map(refusal -> "the attribute " + new RawPath(refusal.getKey()) + " was not restored, first on "
                        + refusal.getValue() + ", because the file system or the agent's rights do not allow it"
                        + (refusal.getKey().equals(ExtendedAttributes.ACL)
                                ? "; only their owner can use such files"
                                : ""))
                .toList();
    }

    private void dropLink(Path name) throws IOException {
        redirected.remove(name);
        Files.delete(root.resolve(name).toRealPath());
        Files.delete(root.resolve(name));
    }

    private void hardLink(Path path, ArchiveEntry entry) throws IOException {
        Path first = resolve(entry.target());
        try {
            Files.createLink(path, first);
        } catch (FileSystemException e) {
            if (redirected.isEmpty()) {
                throw e;
            }
            // The two names are on different file systems now.
            try (InputStream content = Files.newInputStream(first, NOFOLLOW_LINKS)) {
                file(path, entry, content);
            }
        }
    }

    private void leaveDirectoriesFor(Path next) throws IOException {
        while (!open.isEmpty() && !next.startsWith(open.element().path())) {
            Directory left = open.pop();
            Files.setLastModifiedTime(left.path(), left.modified());
        }
    }

    private void directory(Path path, ArchiveEntry entry) throws IOException {
        if (!Files.isDirectory(path, NOFOLLOW_LINKS)) {
            Files.createDirectory(path);
        }
        int mode = restoreOwner(path, entry) ? entry.mode() : (entry.mode() & 0777) | 0700;
        mode = restoreAttributes(path, entry, mode);
        FileModes.set(path, mode | 0700);
        if (backup) {
            open.push(new Directory(path, mode, entry.modified()));
            if ((mode & 0700) != 0700) {
                restricted.push(open.element());
            }
        }
    }

    /** Writes a file into a directory that is complete. If it comes from a {@link Bulk}, no rule has compared it with the archive's links. */
    private void lateFile(Path path, ArchiveEntry entry, InputStream content) throws IOException {
        for (Path above = entry.name().toPath().getParent(); above != null; above = above.getParent()) {
            if (!Files.isDirectory(resolve(RawPath.of(above)), NOFOLLOW_LINKS)) {
                throw new BadArchiveException("entry " + entry.name() + " is in no directory of the archive");
            }
        }
        Path parent = path.resolveSibling("");
        FileTime modified = Files.getLastModifiedTime(parent);
        file(path, entry, content);
        Files.setLastModifiedTime(parent, modified);
    }

    private void file(Path path, ArchiveEntry entry, InputStream content) throws IOException {
        DiskSpace space = redirected
                .getOrDefault(entry.name().toPath().getName(0), ordinary)
                .space();
        if (Holes.dataBytes(entry.attributes()).isPresent()) {
            Holes.write(content, path, space);
        } else {
            try (OutputStream out = space.guard(Files.newOutputStream(path, StandardOpenOption.CREATE_NEW))) {
                var unused = IOUtils.copyLarge(content, out, buffer);
            }
        }
        files++;
        Files.setLastModifiedTime(path, entry.modified());
        // The mode comes last, because chown clears setuid and setgid.
        int mode = restoreOwner(path, entry) ? entry.mode() : (entry.mode() & 0777) | 0600;
        FileModes.set(path, restoreAttributes(path, entry, mode));
    }

    /** Returns the part of the mode that is safe with the attributes that could be set. */
    private int restoreAttributes(Path path, ArchiveEntry entry, int mode) throws IOException {
        if (!backup) {
            return mode;
        }
        Set<String> refused = new ExtendedAttributes(Holes.unmarked(entry.attributes())).applyTo(path);
        refused.forEach(name -> refusals.putIfAbsent(name, entry.name()));
        return ExtendedAttributes.safeMode(mode, refused);
    }

    /** Whether the path has its archived owner now. With another owner, its mode would mean something else. */
    private boolean restoreOwner(Path path, ArchiveEntry entry) throws IOException {
        if (!backup || entry.owner().isEmpty()) {
            return false;
        }
        try {
            FileTrees.chown(path, entry.owner().get().uid(), entry.owner().get().gid());
            return true;
        } catch (FileSystemException e) {
            if (privileged) {
                throw e;
            }
            return false;
        }
    }
}

package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.StepCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Extracts archive entries into a new directory. Rejects absolute names, {@code ..}, links that point outside it and
 * paths through links. Keeps only permission bits, and always lets the owner write. Memory use does not depend on the
 * number of entries.
 */
public final class Extractor {
    private static final int MAX_ENTRIES = 1_000_000;
    private static final int MAX_KNOWN = 1_000;

    private final Path root;
    private final DiskSpace space;
    private final boolean trusted;
    /** The latest directories of this extraction that are known not to be links; nobody else writes below the root. */
    private final Set<Path> directories = new HashSet<>();

    private final byte[] buffer = new byte[32 * 1024];
    private long entries;

    private Extractor(Path root, DiskSpace space, boolean trusted) {
        this.root = root;
        this.space = space;
        this.trusted = trusted;
    }

    /** Extracts what somebody else has made into an existing empty directory: at most a million entries. */
    public static Extractor ofRelease(Path root, DiskSpace space) {
        return new Extractor(root, space, false);
    }

    /** Extracts what this agent has saved into an existing empty directory: any number of entries, and links wherever they led. */
    static Extractor ofBackup(Path root, DiskSpace space) {
        return new Extractor(root, space, true);
    }

    /** Makes a directory. */
    Path directory(String name, int mode) throws IOException, ActionFailure {
        Path path = place(name);
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            refuseExisting(path, name);
            Files.createDirectory(path);
        }
        Files.setPosixFilePermissions(path, FileModes.permissions(mode | 0700));
        return path;
    }

    /** Writes a file. */
    Path file(String name, int mode, FileTime changed, InputStream content) throws IOException, ActionFailure {
        Path path = place(name);
        try (OutputStream out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
            for (int n = content.read(buffer); n >= 0; n = content.read(buffer)) {
                space.use(n);
                out.write(buffer, 0, n);
            }
        } catch (FileAlreadyExistsException e) {
            throw twice(name + " (" + e.getFile() + ")");
        }
        Files.setPosixFilePermissions(path, FileModes.permissions(mode | 0600));
        Files.setLastModifiedTime(path, changed);
        return path;
    }

    /** Makes a symbolic link. */
    Path symbolicLink(String name, String target) throws IOException, ActionFailure {
        Path path = place(name);
        refuseExisting(path, name);
        Path parent = path.getParent();
        boolean leadsOut = target.startsWith("/")
                || parent == null
                || !parent.resolve(target).normalize().startsWith(root);
        if (leadsOut && !trusted) {
            throw bad("link " + name + " leads outside, to " + target);
        }
        return Files.createSymbolicLink(path, Path.of(target));
    }

    /** Makes a hard link to an earlier entry. */
    Path hardLink(String name, String target) throws IOException, ActionFailure {
        Path path = place(name);
        refuseExisting(path, name);
        Path existing = place(target);
        if (!Files.isRegularFile(existing, LinkOption.NOFOLLOW_LINKS)) {
            throw bad("link " + name + " is to " + target + ", which is no earlier file of the archive");
        }
        return Files.createLink(path, existing);
    }

    /** How many entries were taken. */
    long count() {
        return entries;
    }

    static ActionFailure bad(String what) {
        return new ActionFailure(StepCode.BAD_ARCHIVE, "the archive is refused: " + what);
    }

    private Path place(String name) throws IOException, ActionFailure {
        if (++entries > MAX_ENTRIES && !trusted) {
            throw bad("it has more than " + MAX_ENTRIES + " entries");
        }
        if (name.startsWith("/")
                || name.indexOf('\0') >= 0
                || List.of(name.split("/", -1)).contains("..")) {
            throw bad("entry " + name + " reaches outside");
        }
        Path path = root.resolve(name).normalize();
        if (path.equals(root)) {
            return root;
        }
        Path at = root;
        for (Path part : root.relativize(path.resolveSibling(""))) {
            at = at.resolve(part);
            if (directories.contains(at)) {
                continue;
            }
            if (Files.isSymbolicLink(at)) {
                throw bad("entry " + name + " goes through the link " + root.relativize(at));
            }
            if (!Files.isDirectory(at, LinkOption.NOFOLLOW_LINKS)
                    && !part.toString().isEmpty()) {
                Files.createDirectory(at);
            }
            if (directories.size() >= MAX_KNOWN) {
                directories.clear();
            }
            directories.add(at);
        }
        return path;
    }

    private static void refuseExisting(Path path, String name) throws ActionFailure {
        if (FileTrees.exists(path)) {
            throw twice(name);
        }
    }

    private static ActionFailure twice(String name) {
        return bad("entry " + name + " is there twice");
    }
}

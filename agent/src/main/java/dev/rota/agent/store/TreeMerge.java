package dev.rota.agent.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.PinnedFile;
import dev.rota.archive.RawPath;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The program with which {@code lib/replace.sh} moves the differences from a {@link TreeReader} into a live directory. A shell would
 * start several processes for each directory, and could be led astray by a link that replaces one meanwhile.
 *
 * <p>Its input is five values, each ended by a zero byte: the new tree, which it uses up; the live directory; the store for replaced
 * files; and the skipped and the pinned paths, one on each line. It prints the paths that it leaves to the script, because a rename
 * cannot replace them.
 */
public final class TreeMerge {
    /** In a directory that has only differences: the names of the live entries to set aside, each ended by a zero byte. */
    public static final String LIST = ".rota-replaced-list";

    private final Path kept;
    private final Set<Path> skipped;
    private final Set<Path> pinned;
    private final List<Path> left = new ArrayList<>();

    private TreeMerge(Path kept, Set<Path> skipped, Set<Path> pinned) {
        this.kept = kept;
        this.skipped = skipped;
        this.pinned = pinned;
    }

    public static void main(String[] arguments) {
        try {
            String[] input = new String(System.in.readAllBytes(), ISO_8859_1).split("\0", -1);
            Path target = path(input[1]);
            TreeMerge merge = new TreeMerge(path(input[2]), paths(input[3]), paths(input[4]));
            try (PinnedFile directory = PinnedFile.of(target)) {
                merge.merge(path(input[0]), directory, target);
            }
            for (Path path : merge.left) {
                System.out.write((RawPath.of(path).bytes() + "\n").getBytes(ISO_8859_1));
            }
            System.out.flush();
        } catch (IOException e) {
            System.err.println("error: the restored files cannot be moved into place: " + e);
            System.exit(1);
        }
    }

    private static Path path(String bytes) {
        return new RawPath(bytes).toPath();
    }

    private static Set<Path> paths(String lines) {
        return lines.lines()
                .filter(line -> !line.isEmpty())
                .map(TreeMerge::path)
                .collect(Collectors.toSet());
    }

    private void merge(Path fresh, PinnedFile directory, Path path) throws IOException {
        if (!directory.status().isDirectory()) {
            throw new IOException(RawPath.of(path) + " has changed since it was compared with the backup");
        }
        FileStatus wanted = FileStatus.read(fresh);
        Path live = directory.path().resolve(".");
        makeWritable(fresh);
        makeWritable(live);
        for (Path name : names(fresh)) {
            if (!skipped.contains(path.resolve(name))) {
                mergeEntry(fresh.resolve(name), directory, path.resolve(name));
            }
        }
        restoreAttributes(live, wanted, ExtendedAttributes.of(fresh));
    }

    private static SortedSet<Path> names(Path fresh) throws IOException {
        SortedSet<Path> names = new TreeSet<>();
        FileTrees.entries(fresh).forEach(entry -> names.add(entry.getFileName()));
        names.remove(Path.of(LIST));
        for (String name : Files.readString(fresh.resolve(LIST), ISO_8859_1).split("\0", -1)) {
            if (name.contains("/") || name.equals(".") || name.equals("..")) {
                throw new IOException(fresh.resolve(LIST) + " is damaged");
            }
            if (!name.isEmpty()) {
                names.add(path(name));
            }
        }
        return names;
    }

    private void mergeEntry(Path fresh, PinnedFile directory, Path path) throws IOException {
        Path live = directory.path().resolve(path.getFileName());
        boolean isPartial = Files.isDirectory(fresh, NOFOLLOW_LINKS) && FileTrees.exists(fresh.resolve(LIST));
        if (isPartial) {
            try (PinnedFile inner = PinnedFile.of(live)) {
                if (pinned.contains(path)
                        || inner.status().device() != directory.status().device()) {
                    leave(path);
                } else {
                    merge(fresh, inner, path);
                }
            }
        } else if (hasPathWithin(skipped, path) || hasPathWithin(pinned, path)) {
            leave(path);
        } else {
            replace(fresh, live, path);
        }
    }

    private static boolean hasPathWithin(Set<Path> paths, Path directory) {
        return paths.stream().anyMatch(path -> path.startsWith(directory));
    }

    private void leave(Path path) throws IOException {
        if (RawPath.of(path).bytes().contains("\n")) {
            throw new IOException(RawPath.of(path) + " cannot be renamed, and has a line end in its name");
        }
        left.add(path);
    }

    private void replace(Path fresh, Path live, Path path) throws IOException {
        try {
            if (FileTrees.exists(live)) {
                FileTrees.move(live, freePlace(path));
            }
            if (FileTrees.exists(fresh)) {
                FileTrees.move(fresh, live);
            }
        } catch (FileAlreadyExistsException | DirectoryNotEmptyException e) {
            // Another program has created the name again, or the directory must be copied, as across project quotas.
            leave(path);
        }
    }

    /** As {@code free_place} in the script: STORE/N/PATH, with the first N at which that is free. */
    private Path freePlace(Path path) throws IOException {
        for (int number = 1; ; number++) {
            Path place = kept.resolve(Integer.toString(number)).resolve(path.subpath(0, path.getNameCount()));
            if (!FileTrees.exists(place) && isFreeForDirectory(place.resolveSibling(""))) {
                Files.createDirectories(place.resolveSibling(""));
                return place;
            }
        }
    }

    private boolean isFreeForDirectory(Path path) {
        boolean isFree = Files.isDirectory(path, NOFOLLOW_LINKS) || !FileTrees.exists(path);
        return path.equals(kept) || (isFree && isFreeForDirectory(path.resolveSibling("")));
    }

    private static void makeWritable(Path directory) throws IOException {
        if (!Files.isWritable(directory)) {
            FileModes.set(directory, FileModes.of(directory) | 0200);
        }
    }

    /** An agent that is not root cannot change a directory of another user, and leaves it as it is. */
    private static void restoreAttributes(Path live, FileStatus wanted, ExtendedAttributes attributes)
            throws IOException {
        FileStatus found = FileStatus.read(live);
        boolean isRoot = RunAs.agentIsRoot();
        if (!isRoot && found.uid() != FileStatus.read(Path.of("/proc/self/.")).uid()) {
            return;
        }
        if (isRoot && (found.uid() != wanted.uid() || found.gid() != wanted.gid())) {
            FileTrees.chown(live, wanted.uid(), wanted.gid());
        }
        int mode = ExtendedAttributes.safeMode(wanted.mode(), attributes.applyTo(live));
        if (FileModes.of(live) != mode) {
            FileModes.set(live, mode);
        }
        Files.setLastModifiedTime(live, FileTime.from(wanted.modified()));
    }
}

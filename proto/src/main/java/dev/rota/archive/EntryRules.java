package dev.rota.archive;

import dev.rota.archive.ArchiveEntry.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.StringJoiner;

/**
 * Decides whether the entries of one archive can be unpacked, and passes them on with normalized names. It never accesses the disk, so
 * validating an archive and unpacking it give the same answer.
 */
public final class EntryRules {
    /** PATH_MAX without the terminating zero. */
    static final int MAX_TARGET_BYTES = 4095;

    /** Leaves 255 bytes of PATH_MAX for the destination. */
    private static final int MAX_PATH_BYTES = 3840;

    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_RELEASE_ENTRIES = 1_000_000;
    private static final String REPLACEMENT_CHARACTER = "\357\277\275";

    private final NameIndex seen = new NameIndex();
    private final EntrySink sink;
    private final boolean backup;
    private boolean empty = true;

    private EntryRules(EntrySink sink, boolean backup) {
        this.sink = sink;
        this.backup = backup;
        seen.add(new RawPath(""), Kind.DIRECTORY);
    }

    /** At most a million entries, and no link that points outside the archive. */
    public static EntryRules ofRelease(EntrySink sink) {
        return new EntryRules(sink, false);
    }

    /** Any number of entries, and links to anywhere. */
    public static EntryRules ofBackup(EntrySink sink) {
        return new EntryRules(sink, true);
    }

    /** Passes an entry on if it is allowed after those before it. */
    public void accept(ArchiveEntry entry, InputStream content) throws IOException {
        empty = false;
        if (backup) {
            refuseGarbled(entry);
        } else if (seen.size() > MAX_RELEASE_ENTRIES) {
            throw new BadArchiveException("it has more than " + MAX_RELEASE_ENTRIES + " entries");
        }
        RawPath name = normalize(entry.name());
        Kind earlier = seen.get(name);
        if (earlier != null && (earlier != Kind.DIRECTORY || entry.kind() != Kind.DIRECTORY)) {
            throw new BadArchiveException("entry " + entry.name() + " appears twice");
        }
        RawPath target = switch (entry.kind()) {
            case HARD_LINK -> hardLinkTarget(name, normalize(entry.target()));
            case SYMBOLIC_LINK -> symbolicLinkTarget(name, entry.target());
            case FILE, DIRECTORY -> entry.target();
        };
        if (earlier == null) {
            addParents(name);
            seen.add(name, entry.kind() == Kind.HARD_LINK ? Kind.FILE : entry.kind());
        }
        sink.accept(entry.withNames(name, target), content);
    }

    void finish() throws BadArchiveException {
        if (empty) {
            throw new BadArchiveException("the archive is empty");
        }
    }

    /** Only agents that decoded names with their locale wrote them to pax headers, with U+FFFD for each lost byte. */
    private static void refuseGarbled(ArchiveEntry entry) throws BadArchiveException {
        if (entry.paxName() && (entry.name().bytes() + entry.target().bytes()).contains(REPLACEMENT_CHARACTER)) {
            throw new BadArchiveException(
                    "an older agent garbled the name or link target of " + entry.name()
                            + "; file contents are not affected: extract them with 'tar --backup=numbered -xf' and correct the names");
        }
    }

    private static RawPath normalize(RawPath name) throws BadArchiveException {
        StringJoiner normal = new StringJoiner("/");
        for (String part : name.bytes().split("/", -1)) {
            if (name.bytes().startsWith("/") || part.equals("..") || part.indexOf('\0') >= 0) {
                throw new BadArchiveException("entry " + name + " reaches outside the archive");
            }
            if (!part.isEmpty() && !part.equals(".")) {
                normal.add(part);
            }
            if (part.length() > MAX_NAME_BYTES || normal.length() > MAX_PATH_BYTES) {
                throw tooLong(name);
            }
        }
        return new RawPath(normal.toString());
    }

    /** Fails if an entry could not be unpacked below a top-level directory of any name. */
    public static void requireLength(RawPath name) throws BadArchiveException {
        if (name.bytes().length() > MAX_PATH_BYTES - MAX_NAME_BYTES) {
            throw tooLong(name);
        }
    }

    private static BadArchiveException tooLong(RawPath name) {
        return new BadArchiveException(
                "the name of entry %.200s... is too long: at most %s bytes, or %s with its directories"
                        .formatted(name, MAX_NAME_BYTES, MAX_PATH_BYTES));
    }

    private void addParents(RawPath name) throws IOException {
        Deque<RawPath> missing = new ArrayDeque<>();
        RawPath parent = name.parent();
        Kind kind = seen.get(parent);
        while (kind == null) {
            missing.push(parent);
            parent = parent.parent();
            kind = seen.get(parent);
        }
        if (kind != Kind.DIRECTORY) {
            throw new BadArchiveException(
                    "entry " + name + " goes through the " + (kind == Kind.FILE ? "file " : "link ") + parent);
        }
        for (RawPath directory : missing) {
            seen.add(directory, Kind.DIRECTORY);
            sink.impliedDirectory(directory);
        }
    }

    private RawPath hardLinkTarget(RawPath name, RawPath target) throws BadArchiveException {
        if (seen.get(target) != Kind.FILE) {
            throw new BadArchiveException(
                    "link " + name + " is to " + target + ", which is not an earlier file of the archive");
        }
        return target;
    }

    private RawPath symbolicLinkTarget(RawPath name, RawPath target) throws BadArchiveException {
        String bytes = target.bytes();
        if (bytes.isEmpty() || bytes.length() > MAX_TARGET_BYTES || bytes.indexOf('\0') >= 0) {
            throw new BadArchiveException("link " + name + " has an invalid target");
        }
        if (!backup && (bytes.startsWith("/") || climbsOut(name.parent().bytes() + "/" + bytes))) {
            throw new BadArchiveException("link " + name + " leads outside, to " + target
                    + "; repack the archive without it, and create the link in the recipe");
        }
        return target;
    }

    private static boolean climbsOut(String path) {
        int depth = 0;
        for (String part : path.split("/", -1)) {
            depth += switch (part) {
                case "", "." -> 0;
                case ".." -> -1;
                default -> 1;
            };
            if (depth < 0) {
                return true;
            }
        }
        return false;
    }
}

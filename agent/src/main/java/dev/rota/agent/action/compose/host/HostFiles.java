package dev.rota.agent.action.compose.host;

import dev.rota.input.InputFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Looks into the mounts on the host. Containers control their content, so no link in them is followed. */
public final class HostFiles {
    private static final int MANY_ENTRIES = 100;
    private static final Pattern CONFIGURATION =
            Pattern.compile(".*\\.(ya?ml|ini|conf|cfg|php|json|toml|env|xml|properties|py|exs)");
    private static final Pattern DATABASE = Pattern.compile("(?!(?i:thumbs\\.db)).*\\.(db|sqlite3?)");
    private static final long LARGEST_CONFIGURATION = 256 * 1024;
    private static final int LARGEST_SECRET = 16 * 1024;
    private static final int BEGINNING = 16 * 1024;
    private static final int MOST_ENTRIES = 2000;

    private HostFiles() {}

    /** The real path, also of a file that does not exist. */
    public static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException absent) {
            Path parent = path.getParent();
            return parent == null ? path : real(parent).resolve(path.getFileName());
        }
    }

    /** Whether it is a directory with more than empty directories, which Docker creates for the mounts below it. */
    public static boolean hasData(Path directory) {
        List<Path> entries = nearTheTop(directory, MANY_ENTRIES, MANY_ENTRIES);
        return entries.size() == MANY_ENTRIES
                || entries.stream().anyMatch(entry -> !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS));
    }

    /** Whether a directory has only sockets and their locks, and so nothing to restore. */
    public static boolean hasOnlySockets(Path directory) {
        return Files.isDirectory(directory)
                && regularFiles(directory, Integer.MAX_VALUE)
                        .allMatch(file -> name(file).matches(".*\\.(pid|lock)"));
    }

    public static boolean hasDatabaseFile(Path source) {
        return regularFiles(source, 2)
                .anyMatch(file -> DATABASE.matcher(name(file)).matches());
    }

    /** The text of a file that holds one secret; empty if it is anything else, or unreadable. Only the operator can make it a link. */
    public static String secret(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? new String(InputFiles.bytes(file, LARGEST_SECRET), StandardCharsets.UTF_8)
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** The text of the configuration files near the top of a mount. */
    public static Stream<String> configurations(Path source) {
        return regularFiles(source, 3)
                .filter(file -> CONFIGURATION.matcher(name(file)).matches()
                        && file.toFile().length() < LARGEST_CONFIGURATION)
                .map(file -> {
                    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
                        return new String(in.readNBytes((int) LARGEST_CONFIGURATION), StandardCharsets.ISO_8859_1);
                    } catch (IOException gone) {
                        return "";
                    }
                });
    }

    /** The beginning of a regular file in a mount; empty if there is none, or a link leads out of the mount. */
    public static Optional<String> beginning(Path source, Path file) {
        Path real = real(file);
        if (!real.startsWith(real(source)) || !Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        return ServiceRecords.unchecked(() -> {
            try (InputStream in = Files.newInputStream(real, LinkOption.NOFOLLOW_LINKS)) {
                return Optional.of(new String(in.readNBytes(BEGINNING), StandardCharsets.ISO_8859_1));
            }
        });
    }

    /** Those among the first entries, down to this depth. */
    public static Stream<Path> regularFiles(Path source, int depth) {
        return Stream.concat(Stream.of(source), nearTheTop(source, depth, MOST_ENTRIES).stream())
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Level by level, so that a large directory deep down does not use up the limit. */
    private static List<Path> nearTheTop(Path top, int depth, int most) {
        List<Path> found = new ArrayList<>();
        List<Path> level = List.of(top);
        for (int i = 0; i < depth && !level.isEmpty() && found.size() < most; i++) {
            int from = found.size();
            for (Path directory : level) {
                if (found.size() < most && Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                    try (Stream<Path> entries = Files.list(directory)) {
                        entries.limit(most - found.size()).forEach(found::add);
                    } catch (IOException | UncheckedIOException gone) {
                        // Its owner is running, and may remove it at any time.
                    }
                }
            }
            level = List.copyOf(found.subList(from, found.size()));
        }
        return found;
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** The bytes of a mount without the skipped paths; empty if counting them takes longer than the limit. */
    public static OptionalLong size(Path source, Collection<Path> skipped, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        long bytes = 0;
        Deque<Path> open = new ArrayDeque<>(List.of(source));
        while (!open.isEmpty()) {
            try (Stream<Path> entries = Files.isDirectory(open.element(), LinkOption.NOFOLLOW_LINKS)
                    ? Files.list(open.pop())
                    : Stream.of(open.pop())) {
                for (Iterator<Path> each = entries.iterator(); each.hasNext(); ) {
                    if (System.nanoTime() - end > 0) {
                        return OptionalLong.empty();
                    }
                    Path entry = each.next();
                    if (!skipped.contains(entry) && !name(entry).startsWith(".rota-replaced-")) {
                        bytes += visit(entry, open);
                    }
                }
            } catch (IOException | UncheckedIOException gone) {
                // Its owner is running, and may remove it at any time.
            }
        }
        return OptionalLong.of(bytes);
    }

    /** Returns a file's size, or queues a directory. */
    private static long visit(Path entry, Deque<Path> open) {
        try {
            BasicFileAttributes found =
                    Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (found.isDirectory()) {
                open.push(entry);
            }
            return found.isDirectory() ? 0 : found.size();
        } catch (IOException gone) {
            return 0;
        }
    }

    /** The bytes in use on a path's file system, which no mount there can exceed. */
    public static long usedAround(Path source) {
        return source.toFile().getTotalSpace() - source.toFile().getFreeSpace();
    }
}

package dev.rota.agent.action.compose.layer;

import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.LayerChange;
import dev.rota.agent.action.compose.model.LayerFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A container's files as the host sees them.
 *
 * @param live whether they are those of a running container. Otherwise they are a copy of some, which has only their times of modification.
 */
record LayerView(Path root, boolean live) {
    private static final byte[] SQLITE = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
    private static final int SQLITE_PAGE = 512;
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

    static LayerView ofRunning(Container container) {
        return new LayerView(Path.of("/proc/" + container.state().pid() + "/root"), true);
    }

    /** Where a running container has mounts, with the image's links resolved, and including those of the engine. */
    static List<Path> mountPoints(Container container) {
        Path table = Path.of("/proc/" + container.state().pid() + "/mountinfo");
        return new String(unchecked(() -> Files.readAllBytes(table)), StandardCharsets.UTF_8)
                .lines()
                .map(line -> OCTAL.matcher(line.split(" ", -1)[4])
                        .replaceAll(code -> "\\" + (char) Integer.parseInt(code.group(1), 8)))
                .filter(path -> !path.equals("/"))
                .map(Path::of)
                .toList();
    }

    Path locate(Path path) {
        return root.resolve(Path.of("/").relativize(path));
    }

    /** False once a running container has ended, when all its files seem to be gone. */
    boolean isPresent() {
        return Files.isDirectory(root);
    }

    boolean exists(Path path) {
        return Files.exists(locate(path), LinkOption.NOFOLLOW_LINKS);
    }

    boolean isDirectory(Path path) {
        return Files.isDirectory(locate(path), LinkOption.NOFOLLOW_LINKS);
    }

    /** Empty if it is gone, or is no regular file. */
    Optional<LayerFile> file(LayerChange change) {
        Path file = locate(change.path());
        return unchecked(() -> {
            try {
                Map<String, Object> found = Files.readAttributes(
                        file, "unix:isRegularFile,size,lastModifiedTime,ctime", LinkOption.NOFOLLOW_LINKS);
                if (!Objects.equals(found.get("isRegularFile"), true)) {
                    return Optional.empty();
                }
                long size = (Long) Objects.requireNonNull(found.get("size"));
                Instant modified = time(found, "lastModifiedTime");
                return Optional.of(new LayerFile(
                        change.path(),
                        change.kind() == LayerChange.Kind.ADDED,
                        size,
                        modified,
                        live ? time(found, "ctime") : modified,
                        size > 0 && size % SQLITE_PAGE == 0 && isSqlite(file)));
            } catch (NoSuchFileException gone) {
                return Optional.empty();
            }
        });
    }

    private static Instant time(Map<String, Object> attributes, String name) {
        return ((FileTime) Objects.requireNonNull(attributes.get(name))).toInstant();
    }

    private static boolean isSqlite(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return Arrays.equals(in.readNBytes(SQLITE.length), SQLITE);
        }
    }

    /** Whether a directory has such a file near its top. Placeholders, which are hidden or named README, do not count. */
    boolean hasFile(Path directory, Predicate<LayerFile> wanted) {
        return HostFiles.regularFiles(locate(directory), 4)
                .filter(file -> !String.valueOf(file.getFileName()).matches("(?is)(\\.|readme).*"))
                .map(file ->
                        new LayerChange(LayerChange.Kind.CHANGED, Path.of("/").resolve(root.relativize(file))))
                .flatMap(change -> file(change).stream())
                .anyMatch(wanted);
    }
}
